package proglog.topics.placement;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import proglog.consensus.ClusterNode;
import proglog.grpc.RejectedException;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.Rejection;
import proglog.topics.catalogue.RejectionReason;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// The nodes that a client has chosen for the replicas of a partition. They are honoured whatever
/// their zones and their load are. A [RejectedException] has the name of Kafka's error. Immutable.
///
/// @param nodes by name, the preferred leader first
public record ExplicitAssignment(List<String> nodes) {

    /// Returns the new `partition` with its founders on the nodes.
    public PartitionEntry founded(PartitionEntry partition, Placement placement) {
        requireValid(partition, placement);
        if (2 * nodes.stream().filter(placement.isUp()).count() <= nodes.size()) {
            throw invalid(
                    "a new partition needs a majority of its replicas, and too few of %s are up"
                            .formatted(String.join(", ", nodes)));
        }
        PartitionEntry.Builder founded = partition.toBuilder();
        for (String name : nodes) {
            Founding.addFounder(founded, member(name, placement).orElseThrow());
        }
        return founded.build();
    }

    /// Returns `partition` with its replicas moving to the nodes, in place of any move that has
    /// begun. It is idempotent at each stage of the move.
    public PartitionEntry reassigned(PartitionEntry partition, Placement placement) {
        requireValid(partition, placement);
        List<String> original =
                original(partition).orElseGet(() -> Assignments.stayingNodes(partition));
        PartitionEntry.Builder after = partition.toBuilder().clearReplicas();
        for (String node : nodes) {
            ReplicaEntry joining =
                    ReplicaEntry.newBuilder().setNode(node).setPhase(Phase.PHASE_FENCED).build();
            after.addReplicas(
                    Assignments.on(partition, node).orElse(joining).toBuilder()
                            .clearIsLeaving()
                            .clearAwaitsSync()
                            .clearOriginalNodes());
        }
        for (ReplicaEntry replica : partition.getReplicasList()) {
            if (!nodes.contains(replica.getNode())) {
                after.addReplicas(
                        replica.toBuilder()
                                .setIsLeaving(true)
                                .setAwaitsSync(true)
                                .clearOriginalNodes()
                                .addAllOriginalNodes(original));
            }
        }
        return after.build();
    }

    /// The assignment that `partition` had before its present move. Fails if there is no move that
    /// could be cancelled.
    public static ExplicitAssignment before(PartitionEntry partition) {
        return original(partition)
                .filter(original -> !original.equals(Assignments.stayingNodes(partition)))
                .map(ExplicitAssignment::new)
                .orElseThrow(() ->
                        RejectionReason.NO_REASSIGNMENT_IN_PROGRESS.exception(
                                "'%s' has no move that could still be cancelled"
                                        .formatted(partition.getName())));
    }

    // Other moves store no original nodes. Those are the voters, until a new replica votes.
    private static Optional<List<String>> original(PartitionEntry partition) {
        List<ReplicaEntry> leaving =
                partition.getReplicasList().stream().filter(ReplicaEntry::getIsLeaving).toList();
        boolean onlyOriginalsVote =
                leaving.stream().anyMatch(Assignments::votes)
                        && Assignments.voters(partition).size()
                                == Assignments.stayingNodes(partition).size();
        return leaving.stream()
                .map(replica -> List.copyOf(replica.getOriginalNodesList()))
                .filter(stored -> !stored.isEmpty())
                .findFirst()
                .or(() ->
                        Optional.of(Assignments.voters(partition)).filter(_ -> onlyOriginalsVote));
    }

    // The cluster would at once top up a partition that has fewer replicas.
    private void requireValid(PartitionEntry partition, Placement placement) {
        if (Set.copyOf(nodes).size() < nodes.size()) {
            throw invalid("the assignment names a broker more than once");
        }
        int wanted = Math.min(Assignments.REPLICATION_FACTOR, placement.nodes().size());
        if (nodes.size() < wanted || nodes.size() > Assignments.REPLICATION_FACTOR) {
            throw invalid(
                    "the assignment names %s of the brokers, but must name %s: that is the replication factor of every partition in this cluster"
                            .formatted(nodes.size(), wanted));
        }
        nodes.stream()
                .filter(node -> Assignments.on(partition, node).isEmpty())
                .forEach(node -> requireToAccept(node, partition, placement));
    }

    private static void requireToAccept(
            String node, PartitionEntry partition, Placement placement) {
        if (member(node, placement).isEmpty()) {
            throw invalid("%s is not a node of the cluster: choose another".formatted(node));
        }
        if (placement.isDraining().test(node)) {
            throw invalid("%s is being emptied: choose another broker".formatted(node));
        }
        if (!placement.hasRoom(node, partition)) {
            throw Rejection.failedPrecondition(
                    "%s has no room for '%s', because max-log-copies limits its replicas to %s: %s"
                            .formatted(
                                    node,
                                    partition.getName(),
                                    placement.limit().applyAsInt(node),
                                    Advice.forRoom(placement.nodes())));
        }
    }

    private static Optional<ClusterNode> member(String name, Placement placement) {
        return placement.nodes().stream().filter(node -> node.name().equals(name)).findAny();
    }

    private static RejectedException invalid(String reason) {
        return RejectionReason.INVALID_REPLICA_ASSIGNMENT.exception(reason);
    }
}
