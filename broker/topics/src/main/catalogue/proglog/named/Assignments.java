package proglog.named;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.named.v1.CopyState;
import proglog.named.v1.CopyState.Phase;
import proglog.named.v1.LogState;

/// Reads and changes what the catalogue says about the replicas of a partition.
final class Assignments {

    /// The replicas of each partition, in a cluster with at least this many nodes.
    static final int REPLICATION_FACTOR = 3;

    private Assignments() {}

    /// The name of the Raft group of `partition`.
    static String group(LogState partition) {
        return "log-" + Long.toHexString(partition.getId()) + "-" + partition.getGeneration();
    }

    /// Whether `partition` was born with a leader, so that its replicas begin in term 1.
    static boolean isBorn(LogState partition) {
        return !partition.getFirstLeader().isEmpty();
    }

    /// The new `partition`, born with its preferred leader.
    static LogState born(LogState partition) {
        return partition.toBuilder().setFirstLeader(partition.getCopies(0).getNode()).build();
    }

    /// The id of the partition whose Raft group is `group`.
    static long id(String group) {
        return Long.parseUnsignedLong(group, "log-".length(), group.lastIndexOf('-'), 16);
    }

    static Optional<CopyState> on(LogState partition, String node) {
        return partition.getCopiesList().stream()
                .filter(replica -> replica.getNode().equals(node))
                .findAny();
    }

    /// The replicas of `partition` that are not leaving, the preferred leader first.
    static List<CopyState> staying(LogState partition) {
        return partition.getCopiesList().stream()
                .filter(replica -> !replica.getIsLeaving())
                .toList();
    }

    /// The nodes of the replicas that are not leaving.
    static List<String> stayingNodes(LogState partition) {
        return staying(partition).stream().map(CopyState::getNode).toList();
    }

    /// The nodes of all replicas.
    static List<String> nodes(LogState partition) {
        return partition.getCopiesList().stream().map(CopyState::getNode).toList();
    }

    /// Whether the replica has all that a voter should have, unless it lags.
    static boolean votes(CopyState replica) {
        return replica.getPhase() == Phase.PHASE_FOUNDER || replica.getPhase() == Phase.PHASE_VOTER;
    }

    /// The nodes whose replica of `partition` [#votes].
    static List<String> voters(LogState partition) {
        return partition.getCopiesList().stream()
                .filter(Assignments::votes)
                .map(CopyState::getNode)
                .toList();
    }

    /// Whether the replica leaves before it has become a voter, because its move was cancelled.
    static boolean isWithdrawn(CopyState replica) {
        return replica.getIsLeaving() && !votes(replica);
    }

    /// `partition` with `change` applied to its replica on `node`.
    static LogState with(LogState partition, String node, Consumer<CopyState.Builder> change) {
        LogState.Builder changed = partition.toBuilder();
        changed.getCopiesBuilderList().stream()
                .filter(replica -> replica.getNode().equals(node))
                .forEach(change);
        return changed.build();
    }

    /// `partition` with its replica on `node` as the preferred leader, if it has one there.
    static LogState preferring(LogState partition, String node) {
        List<CopyState> replicas = new ArrayList<>(partition.getCopiesList());
        replicas.sort(Comparator.comparing(replica -> !replica.getNode().equals(node)));
        return partition.toBuilder().clearCopies().addAllCopies(replicas).build();
    }

    /// `partition` in which `seen` has moved on to `phase`, unless that replica has changed
    /// meanwhile.
    static LogState advanced(LogState partition, CopyState seen, Phase phase) {
        return with(
                partition,
                seen.getNode(),
                replica -> {
                    if (replica.getTicket() == seen.getTicket()
                            && replica.getPhase() == seen.getPhase()) {
                        replica.setPhase(phase);
                    }
                });
    }

    /// `partition` in which the seed on `node` has become a voter with `ticket`.
    static LogState seedAsVoter(LogState partition, String node, long ticket) {
        return with(
                partition,
                node,
                seed -> seed.setTicket(ticket).setPhase(Phase.PHASE_VOTER).clearMayBeEmpty());
    }

    /// `partition` without the replica on `node`, if that replica is leaving.
    static LogState without(LogState partition, String node) {
        return partition.toBuilder()
                .clearCopies()
                .addAllCopies(
                        partition.getCopiesList().stream()
                                .filter(replica ->
                                        !replica.getNode().equals(node) || !replica.getIsLeaving())
                                .toList())
                .build();
    }
}
