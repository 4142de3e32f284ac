package proglog.topics.placement;

import java.util.stream.Collectors;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.Rejection;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// Chooses the founders of new partitions, which are their initial voters.
public record Founding(Placement placement) {

    /// Chooses the founders of one of `requested` new partitions, of which `placed` have their
    /// founders.
    public PartitionEntry of(PartitionEntry partition, int placed, int requested) {
        int wanted = Math.min(Assignments.REPLICATION_FACTOR, placement.nodes().size());
        if (placement.withRoom(partition).count() < wanted || wanted == 0) {
            throw noRoom(partition, placed, requested);
        }
        PartitionEntry.Builder founded = partition.toBuilder();
        while (founded.getReplicasCount() < wanted) {
            addFounder(founded, placement.best(founded.build(), _ -> true).orElseThrow());
        }
        return placement.withBestLeader(founded.build());
    }

    /// Adds to `partition` a replica on `node` that founds its Raft group.
    static void addFounder(PartitionEntry.Builder partition, ClusterNode node) {
        partition.addReplicasBuilder().setNode(node.name()).setPhase(Phase.PHASE_FOUNDER);
        partition
                .addFoundersBuilder()
                .setName(node.name())
                .setRaftAddr(node.raftAddress())
                .setRpcAddr(node.rpcAddress());
    }

    private RuntimeException noRoom(PartitionEntry partition, int placed, int requested) {
        String full =
                placement.nodes().stream()
                        .map(ClusterNode::name)
                        .filter(node -> !placement.hasRoom(node, partition))
                        .map(node -> "%s on %s".formatted(placement.limit().applyAsInt(node), node))
                        .collect(Collectors.joining(", "));
        return Rejection.noRoom(
                "%s: max-log-copies limits the replicas to %s; %s%s"
                        .formatted(
                                requested == 1
                                        ? "there is no room for another partition"
                                        : "only %s of %s partitions fit"
                                                .formatted(placed, requested),
                                full,
                                placed > 0 ? "ask for at most %s, ".formatted(placed) : "",
                                Advice.forRoom(placement.nodes())));
    }
}
