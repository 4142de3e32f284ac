package proglog.topics.placement;

import java.util.Comparator;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// Orders the nodes by how well they suit `partition`, the best first.
record NodeRanking(Placement placement, PartitionEntry partition) {

    /// The order of the nodes' names for one more replica.
    Comparator<String> forReplica() {
        return Comparator.comparing((String node) -> !placement.isUp().test(node))
                .thenComparing(placement.isDraining()::test)
                .thenComparingLong(this::replicasInZoneOf)
                .thenComparing(node -> !placement.fits(node, partition))
                .thenComparing(placement::differs)
                .thenComparingLong(placement::replicasOn)
                .thenComparingLong(this::replicasOfTopic)
                .thenComparingLong(this::otherPartitionsLedBy);
    }

    /// The order of the replicas as leaders.
    Comparator<ReplicaEntry> forLeader() {
        return Comparator.comparing(ReplicaEntry::getIsLeaving)
                .thenComparing(replica -> !placement.isUp().test(replica.getNode()))
                .thenComparing(replica -> placement.differs(replica.getNode()))
                .thenComparingLong(replica -> otherPartitionsLedBy(replica.getNode()));
    }

    private long replicasInZoneOf(String node) {
        String own = placement.zone().apply(node);
        return Assignments.staying(partition).stream()
                .map(replica -> placement.zone().apply(replica.getNode()))
                .filter(zone -> !own.isEmpty() && own.equals(zone))
                .count();
    }

    private long replicasOfTopic(String node) {
        return placement.draft().replicasOn(node, PartitionNames.topic(partition.getName()));
    }

    private long otherPartitionsLedBy(String node) {
        return placement.draft().othersLedBy(node, partition);
    }
}
