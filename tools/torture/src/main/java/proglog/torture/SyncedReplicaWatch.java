package proglog.torture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;

/// Checks in a series of listings that no move leaves a log with fewer than three synced replicas.
/// For one thread only.
///
/// A fault may hit a replica just when the leader removes another. So a replica counts as missing
/// only if it has been out of sync for longer than the leader's reports can be old.
final class SyncedReplicaWatch {

    private static final Duration NOTICED = Duration.ofSeconds(5);
    private static final String PROMISE = "a rebalance leaves three synced replicas";

    private record Replica(long log, String node) {}

    private final Predicate<String> isSick;
    private final Map<Long, LogInfo> last = new HashMap<>();
    private final Map<Replica, Long> unsyncedSince = new HashMap<>();
    private long lastNanos;

    SyncedReplicaWatch(Predicate<String> isSick) {
        this.isSick = isSick;
    }

    /// What is wrong with the `logs` that were listed at `nanos`.
    List<Violation> see(List<LogInfo> logs, long nanos) {
        List<Violation> found = new ArrayList<>();
        for (LogInfo log : logs) {
            for (CopyInfo copy : log.getCopiesList()) {
                unsyncedSince.compute(
                        new Replica(log.getId(), copy.getNode()),
                        (_, since) ->
                                isSynced(copy) ? null : Objects.requireNonNullElse(since, nanos));
            }
            LogInfo before = last.getOrDefault(log.getId(), log);
            long voters = log.getCopiesList().stream().filter(copy -> !isJoining(copy)).count();
            if (voters < 3 || (hasLostSyncedReplica(before, log) && count(log) < 3)) {
                String change = before.getCopiesList() + " became " + log.getCopiesList();
                found.add(
                        new Violation(
                                PROMISE, log.getName() + ": " + change.replaceAll("\\s+", " ")));
            }
            last.put(log.getId(), log);
        }
        lastNanos = nanos;
        return found;
    }

    private boolean hasLostSyncedReplica(LogInfo before, LogInfo now) {
        return before.getCopiesList().stream()
                .filter(copy -> isSynced(copy) && !isSick.test(copy.getNode()))
                .anyMatch(copy -> !PartitionOperator.nodes(now).contains(copy.getNode()));
    }

    // The replicas that may have been in sync for the leader.
    private long count(LogInfo log) {
        return log.getCopiesList().stream()
                .map(copy -> unsyncedSince.get(new Replica(log.getId(), copy.getNode())))
                .filter(since -> since == null || lastNanos - since < NOTICED.toNanos())
                .count();
    }

    private static boolean isSynced(CopyInfo copy) {
        return copy.getProblem().isEmpty();
    }

    private static boolean isJoining(CopyInfo copy) {
        return copy.getRole() == CopyInfo.Role.ROLE_JOINING;
    }
}
