package proglog.torture;

import java.time.Duration;
import java.util.Optional;

/// Checks that a sick node harms no other.
final class HealthChecks {

    /// The time that a node gets after it has recovered, before it counts as healthy.
    static final Duration GRACE = Duration.ofSeconds(15);

    private HealthChecks() {}

    /// Checks a process that has just ended by itself.
    static Optional<Violation> exit(Sickness sickness, String node, int exitCode) {
        String evidence = "%s ended with exit code %s".formatted(node, exitCode);
        if (sickness.hasBeenWell(node, GRACE) && sickness.hasMajorityBeenWell(GRACE)) {
            return Optional.of(new Violation("a healthy node does not end", evidence));
        }
        return exitCode == 1
                ? Optional.empty()
                : Optional.of(new Violation("a node that gives up has exit code 1", evidence));
    }

    /// Checks the `bytes` that the files of `node` have now.
    static Optional<Violation> disk(Sickness sickness, String node, long bytes, DiskBudget budget) {
        if (bytes <= budget.maxBytes() || !sickness.hasBeenWell(node, GRACE)) {
            return Optional.empty();
        }
        return Optional.of(
                new Violation(
                        "the disk of a healthy node stays within retention",
                        "%s has %s bytes, at most %s are allowed"
                                .formatted(node, bytes, budget.maxBytes())));
    }
}
