package proglog.topics.decisions;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// One step that brings the voters of a partition's Raft group closer to the catalogue. Immutable.
public sealed interface VoterStep {

    /// Removes any former voter of the fenced `replica`, so that its node may open it.
    record Admit(ReplicaEntry replica, ClusterNode node) implements VoterStep {

        /// Which of `voters` must be removed first. Raft identifies voters by address, so that may
        /// be a lost node whose address the replica has taken over.
        public Optional<ClusterNode> former(List<ClusterNode> voters) {
            return voters.stream()
                    .filter(voter ->
                            voter.name().equals(node.name())
                                    || voter.raftAddress().equals(node.raftAddress()))
                    .findFirst();
        }
    }

    /// Makes `replica` a voter at the address of `node`.
    record Add(ReplicaEntry replica, ClusterNode node) implements VoterStep {}

    /// Removes the replica on `node` from the voters and from the catalogue.
    record Remove(String node) implements VoterStep {}

    /// The catalogue's entry once Raft has committed this step.
    default PartitionEntry after(PartitionEntry partition) {
        return switch (this) {
            case Admit(var seen, _) -> Assignments.advanced(partition, seen, Phase.PHASE_JOINING);
            case Add(var seen, _) -> Assignments.advanced(partition, seen, Phase.PHASE_VOTER);
            case Remove(var node) -> Assignments.without(partition, node);
        };
    }

    /// Whether the step may still be taken. A node may have died while a removal waited, and left
    /// too few replicas in sync.
    default boolean isDue(
            ReplicaSet replicas,
            List<ClusterNode> voters,
            Function<String, Optional<ClusterNode>> nodes) {
        return !(this instanceof Remove) || next(replicas, voters, nodes).equals(Optional.of(this));
    }

    /// The next step, if one is possible. A voter is removed only after its replacement votes.
    ///
    /// @param voters the current Raft configuration
    /// @param nodes finds a node of the cluster by its name
    static Optional<VoterStep> next(
            ReplicaSet replicas,
            List<ClusterNode> voters,
            Function<String, Optional<ClusterNode>> nodes) {
        List<ReplicaEntry> all = replicas.partition().getReplicasList();
        List<ReplicaEntry> staying = all.stream().filter(one -> !one.getIsLeaving()).toList();
        Optional<ReplicaEntry> withdrawn = all.stream().filter(Assignments::isWithdrawn).findAny();
        if (withdrawn.isPresent()) {
            return Optional.of(new Remove(withdrawn.get().getNode()));
        }
        for (ReplicaEntry replica : staying) {
            Optional<ClusterNode> node = nodes.apply(replica.getNode());
            if (replica.getPhase() == Phase.PHASE_FENCED
                    && replica.getTicket() != 0
                    && node.isPresent()) {
                return Optional.of(new Admit(replica, node.get()));
            }
        }
        for (ReplicaEntry replica : staying) {
            Optional<ClusterNode> node = nodes.apply(replica.getNode());
            if (node.isPresent()
                    && lacksVote(replica, node.get(), voters)
                    && replicas.isFit(replica.getNode())) {
                return Optional.of(new Add(replica, node.get()));
            }
        }
        return staying.stream().allMatch(Assignments::votes) ? removal(replicas) : Optional.empty();
    }

    // A node that has changed its address appears twice until its former address is removed.
    private static boolean lacksVote(
            ReplicaEntry replica, ClusterNode node, List<ClusterNode> voters) {
        List<ClusterNode> own =
                voters.stream().filter(voter -> voter.name().equals(node.name())).toList();
        return replica.getPhase() == Phase.PHASE_JOINING
                || (Assignments.votes(replica) && !own.equals(List.of(node)));
    }

    // A replica that is down is removed first.
    private static Optional<VoterStep> removal(ReplicaSet replicas) {
        return replicas.partition().getReplicasList().stream()
                .filter(ReplicaEntry::getIsLeaving)
                .filter(replica ->
                        !replica.getAwaitsSync() || !replicas.reliesOn(replica.getNode()))
                .map(ReplicaEntry::getNode)
                .filter(replicas::hasMajorityAfterRemoving)
                .min(Comparator.comparing(name -> replicas.report(name).getIsOpen()))
                .map(Remove::new);
    }
}
