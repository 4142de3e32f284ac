package proglog.torture;

import java.time.Duration;
import java.util.Optional;

/// What the [RecoveryWatch] of a run measures, and the times that it accepts. Immutable.
///
/// @param partitions of its topic
/// @param appends the limit until every partition has acknowledged an append, if there is one
/// @param ready the limit until every node is ready, if there is one
record RecoveryGoal(int partitions, Optional<Duration> appends, Optional<Duration> ready) {

    /// One partition for each of three nodes to lead, and no limits.
    static final RecoveryGoal DEFAULT = new RecoveryGoal(3, Optional.empty(), Optional.empty());

    /// The most that a topic can have.
    static final int MAX_PARTITIONS = 10_000;

    RecoveryGoal {
        if (partitions < 1 || partitions > MAX_PARTITIONS) {
            throw new IllegalArgumentException(
                    "--partitions is %s, must be from 1 to %s"
                            .formatted(partitions, MAX_PARTITIONS));
        }
        requirePositive("--appends-within", appends);
        requirePositive("--ready-within", ready);
    }

    static void requirePositive(String option, Optional<Duration> limit) {
        if (limit.isPresent() && !limit.get().isPositive()) {
            throw new IllegalArgumentException(
                    "%s is %s, must be 1 or more".formatted(option, limit.get().toSeconds()));
        }
    }
}
