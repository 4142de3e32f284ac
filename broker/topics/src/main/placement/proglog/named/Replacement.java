package proglog.named;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;

/// The changes that a cluster makes without an operator: it replaces the replicas of lost nodes, a
/// few at a time, and tops up the partitions that have too few. Immutable.
///
/// @param after the catalogue with those changes
/// @param stuck the partitions with a lost replica that no node can take over
record Replacement(CatalogueState after, List<String> stuck) {

    /// No replacement begins while this many partitions are copied to a new node.
    static final int MAX_MOVING = 4;

    /// Each choice sees the choices before it.
    static Replacement of(Placement first, Predicate<String> isLost) {
        Placement placement = first;
        List<String> stuck = new ArrayList<>();
        Collection<LogState> all = first.all().getLogsMap().values();
        List<LogState> partitions =
                all.stream()
                        .filter(partition -> has(partition, isLost) || mayGrow(partition, first))
                        .sorted(Comparator.comparing(LogState::getName, PartitionNames.ORDER))
                        .toList();
        long moving = all.stream().filter(partition -> isCopied(partition, first)).count();
        for (LogState partition : partitions) {
            LogState next = partition;
            if (has(partition, isLost) && hasLeader(partition, first) && moving < MAX_MOVING) {
                next = placement.replaced(partition, isLost);
                moving += isCopied(next, first) && !isCopied(partition, first) ? 1 : 0;
                if (has(next, isLost)) {
                    stuck.add(partition.getName());
                }
            }
            placement = placement.with(next.equals(partition) ? placement.toppedUp(next) : next);
        }
        return new Replacement(placement.all(), stuck);
    }

    /// Whether [#of] would change nothing, whatever the nodes report: each partition has all its
    /// replicas on the `members` of the cluster.
    static boolean isNeedless(CatalogueState all, List<String> members) {
        int wanted = Math.min(Assignments.REPLICATION_FACTOR, members.size());
        Predicate<CopyState> stays = one -> !one.getIsLeaving() && members.contains(one.getNode());
        return all.getLogsMap().values().stream()
                .map(LogState::getCopiesList)
                .allMatch(
                        replicas -> replicas.size() >= wanted && replicas.stream().allMatch(stays));
    }

    private static boolean mayGrow(LogState partition, Placement placement) {
        List<CopyState> staying = Assignments.staying(partition);
        return staying.size() < Assignments.REPLICATION_FACTOR
                && (staying.size() < partition.getCopiesCount()
                        || placement.nodes().stream()
                                .anyMatch(
                                        node -> Assignments.on(partition, node.name()).isEmpty()));
    }

    private static boolean has(LogState partition, Predicate<String> isLost) {
        return Assignments.stayingNodes(partition).stream().anyMatch(isLost);
    }

    private static boolean hasLeader(LogState partition, Placement placement) {
        return new ReplicaSet(partition, placement.reports()).hasLeader();
    }

    // A move that cannot go on must not keep the other partitions waiting.
    private static boolean isCopied(LogState partition, Placement placement) {
        ReplicaSet replicas = new ReplicaSet(partition, placement.reports());
        return partition.getCopiesList().stream().anyMatch(CopyState::getIsLeaving)
                && replicas.hasLeader()
                && Assignments.staying(partition).stream()
                        .filter(replica -> !Assignments.votes(replica))
                        .map(CopyState::getNode)
                        .anyMatch(placement.isUp());
    }
}
