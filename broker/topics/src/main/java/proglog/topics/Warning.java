package proglog.topics;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import proglog.topics.catalogue.TimeText;

/// What an operator should act on before clients notice it. The alerts, the dashboard and the
/// console all show a node's own judgement.
enum Warning {
    DISK_FULL,
    DISK_FILLING,
    LIMIT_NEAR,
    OVERLOADED,
    FAILED_LOGINS,
    EXPIRY_HELD,
    ZONE_MISSING,
    UNREACHABLE;

    private static final Duration DISK_NOTICE = Duration.ofHours(6);
    private static final Duration LONG_CPU_WAIT = Duration.ofMillis(50);
    private static final int BURST_OF_LOGINS = 20;

    /// Its name in the metrics and the reports.
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// If the warning holds, a sentence with what to do, which follows the name of the node. It
    /// names no topic, because all viewers of the console see it.
    Optional<String> of(Vitals node) {
        return switch (this) {
            case DISK_FULL ->
                    when(
                            node.disk().isFull(),
                            "has a full disk, and rejects appends; enlarge the volume, delete a"
                                    + " topic, or lower its retention");
            case DISK_FILLING -> filling(node.disk());
            case LIMIT_NEAR -> near(node.limits());
            case OVERLOADED ->
                    when(
                            node.cpuWait().compareTo(LONG_CPU_WAIT) >= 0,
                            "is overloaded: a request waits %s ms for a CPU; unless it is recovering, give it more CPU time or less load"
                                    .formatted(node.cpuWait().toMillis()));
            case FAILED_LOGINS ->
                    when(
                            node.failedLogins() >= BURST_OF_LOGINS,
                            "has rejected %s log-ins within five minutes; its audit log names the users and their addresses"
                                    .formatted(node.failedLogins()));
            case EXPIRY_HELD ->
                    node.heldUntil()
                            .map(until ->
                                    "deletes nothing by age until %s; proglog topic expiry extends or releases this hold"
                                            .formatted(TimeText.of(until)));
            case ZONE_MISSING ->
                    when(
                            node.lacksZone(),
                            "has no zone, unlike other nodes, so one zone may hold a majority of a"
                                + " partition; restart it with the setting zone, and run proglog"
                                + " rebalance");
            case UNREACHABLE ->
                    when(
                            !node.reachFaults().isEmpty(),
                            "cannot be reached as it advertises: "
                                    + String.join("; ", node.reachFaults()));
        };
    }

    private static Optional<String> filling(Vitals.Disk disk) {
        Optional<Duration> soon = disk.timeLeft().filter(left -> left.compareTo(DISK_NOTICE) < 0);
        return when(
                !disk.isFull() && (soon.isPresent() || disk.room() < disk.size() / 10),
                "has %s MiB of disk space left%s; enlarge the volume, delete a topic, or lower its retention"
                        .formatted(
                                disk.room() >> 20,
                                soon.map(left ->
                                                ", for about %s min"
                                                        .formatted(left.toMinutes() + 1))
                                        .orElse("")));
    }

    private static Optional<String> near(List<Vitals.Usage> limits) {
        List<String> near =
                limits.stream()
                        .filter(Vitals.Usage::isNear)
                        .map(one ->
                                "%s%% of the limit %s"
                                        .formatted(Math.round(100 * one.fraction()), one.limit()))
                        .toList();
        return when(
                !near.isEmpty(),
                "uses %s; docs/reference/limits.md says what frees a limit"
                        .formatted(String.join(" and ", near)));
    }

    private static Optional<String> when(boolean holds, String sentence) {
        return holds ? Optional.of(sentence) : Optional.empty();
    }
}
