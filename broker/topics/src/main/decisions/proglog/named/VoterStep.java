package proglog.named;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import proglog.consensus.ClusterNode;
import proglog.named.v1.CopyState;
import proglog.named.v1.CopyState.Phase;

/// One step that brings the voters of a partition's Raft group closer to the catalogue. Immutable.
sealed interface VoterStep {

    /// Removes any former voter of the fenced `replica`, so that its node may open it.
    record Admit(CopyState replica, ClusterNode node) implements VoterStep {}

    /// Makes `replica` a voter at the address of `node`.
    record Add(CopyState replica, ClusterNode node) implements VoterStep {}

    /// Removes the replica on `node` from the voters and from the catalogue.
    record Remove(String node) implements VoterStep {}

    /// The next step, if one is possible. A voter is removed only after its replacement votes.
    ///
    /// @param voters the current Raft configuration
    /// @param nodes finds a node of the cluster by its name
    /// @param isFit whether a node's replica is open and healthy
    static Optional<VoterStep> next(
            ReplicaSet replicas,
            List<ClusterNode> voters,
            Function<String, Optional<ClusterNode>> nodes,
            Predicate<String> isFit) {
        List<CopyState> all = replicas.partition().getCopiesList();
        List<CopyState> staying = all.stream().filter(one -> !one.getIsLeaving()).toList();
        Optional<CopyState> withdrawn = all.stream().filter(Assignments::isWithdrawn).findAny();
        if (withdrawn.isPresent()) {
            return Optional.of(new Remove(withdrawn.get().getNode()));
        }
        for (CopyState replica : staying) {
            Optional<ClusterNode> node = nodes.apply(replica.getNode());
            if (replica.getPhase() == Phase.PHASE_FENCED
                    && replica.getTicket() != 0
                    && node.isPresent()) {
                return Optional.of(new Admit(replica, node.get()));
            }
        }
        for (CopyState replica : staying) {
            Optional<ClusterNode> node = nodes.apply(replica.getNode());
            if (node.isPresent()
                    && lacksVote(replica, node.get(), voters)
                    && isFit.test(replica.getNode())) {
                return Optional.of(new Add(replica, node.get()));
            }
        }
        return staying.stream().allMatch(Assignments::votes) ? removal(replicas) : Optional.empty();
    }

    // A node that has changed its address appears twice until its former address is removed.
    private static boolean lacksVote(
            CopyState replica, ClusterNode node, List<ClusterNode> voters) {
        List<ClusterNode> own =
                voters.stream().filter(voter -> voter.name().equals(node.name())).toList();
        return replica.getPhase() == Phase.PHASE_JOINING
                || (Assignments.votes(replica) && !own.equals(List.of(node)));
    }

    // A replica that is down is removed first.
    private static Optional<VoterStep> removal(ReplicaSet replicas) {
        return replicas.partition().getCopiesList().stream()
                .filter(CopyState::getIsLeaving)
                .filter(replica ->
                        !replica.getAwaitsSync() || !replicas.reliesOn(replica.getNode()))
                .map(CopyState::getNode)
                .filter(replicas::hasMajorityAfterRemoving)
                .min(Comparator.comparing(name -> replicas.report(name).getIsOpen()))
                .map(Remove::new);
    }
}
