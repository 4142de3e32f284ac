package proglog.topics.placement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// The changes that a cluster makes without an operator: it replaces the replicas of lost nodes, a
/// few at a time, and tops up the partitions that have too few. Immutable.
///
/// @param after the catalogue with those changes
/// @param stuck the partitions with a lost replica that no node can take over
public record Replacement(CatalogueState after, List<String> stuck) {

    /// No replacement begins while this many partitions are copied to a new node.
    static final int MAX_MOVING = 4;

    /// Each choice sees the choices before it.
    public static Replacement of(Placement first, Predicate<String> isLost) {
        Placement placement = first;
        List<String> stuck = new ArrayList<>();
        Collection<PartitionEntry> all = first.all().getPartitionsMap().values();
        List<PartitionEntry> partitions =
                all.stream()
                        .filter(partition -> has(partition, isLost) || mayGrow(partition, first))
                        .sorted(Comparator.comparing(PartitionEntry::getName, PartitionNames.ORDER))
                        .toList();
        long moving = all.stream().filter(partition -> isCopied(partition, first)).count();
        for (PartitionEntry partition : partitions) {
            PartitionEntry next = partition;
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
    public static boolean isNeedless(CatalogueState all, List<String> members) {
        int wanted = Math.min(Assignments.REPLICATION_FACTOR, members.size());
        Predicate<ReplicaEntry> stays =
                one -> !one.getIsLeaving() && members.contains(one.getNode());
        return all.getPartitionsMap().values().stream()
                .map(PartitionEntry::getReplicasList)
                .allMatch(
                        replicas -> replicas.size() >= wanted && replicas.stream().allMatch(stays));
    }

    private static boolean mayGrow(PartitionEntry partition, Placement placement) {
        List<ReplicaEntry> staying = Assignments.staying(partition);
        return staying.size() < Assignments.REPLICATION_FACTOR
                && (staying.size() < partition.getReplicasCount()
                        || placement.nodes().stream()
                                .anyMatch(
                                        node -> Assignments.on(partition, node.name()).isEmpty()));
    }

    private static boolean has(PartitionEntry partition, Predicate<String> isLost) {
        return Assignments.stayingNodes(partition).stream().anyMatch(isLost);
    }

    private static boolean hasLeader(PartitionEntry partition, Placement placement) {
        return new ReplicaSet(partition, placement.reports()).hasLeader();
    }

    // A move that cannot go on must not keep the other partitions waiting.
    private static boolean isCopied(PartitionEntry partition, Placement placement) {
        ReplicaSet replicas = new ReplicaSet(partition, placement.reports());
        return partition.getReplicasList().stream().anyMatch(ReplicaEntry::getIsLeaving)
                && replicas.hasLeader()
                && Assignments.staying(partition).stream()
                        .filter(replica -> !Assignments.votes(replica))
                        .map(ReplicaEntry::getNode)
                        .anyMatch(placement.isUp());
    }
}
