package proglog.topics.catalogue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// Reads and changes what the catalogue says about the replicas of a partition.
public final class Assignments {

    /// The replicas of each partition, in a cluster with at least this many nodes.
    public static final int REPLICATION_FACTOR = 3;

    private Assignments() {}

    /// The name of the Raft group of `partition`.
    public static String group(PartitionEntry partition) {
        return "log-" + Long.toHexString(partition.getId()) + "-" + partition.getGeneration();
    }

    /// Whether `partition` was born with a leader, so that its replicas begin in term 1.
    public static boolean isBorn(PartitionEntry partition) {
        return !partition.getFirstLeader().isEmpty();
    }

    /// The new `partition`, born with its preferred leader.
    public static PartitionEntry born(PartitionEntry partition) {
        return partition.toBuilder().setFirstLeader(partition.getReplicas(0).getNode()).build();
    }

    /// The id of the partition whose Raft group is `group`.
    public static long id(String group) {
        return Long.parseUnsignedLong(group, "log-".length(), group.lastIndexOf('-'), 16);
    }

    public static Optional<ReplicaEntry> on(PartitionEntry partition, String node) {
        return partition.getReplicasList().stream()
                .filter(replica -> replica.getNode().equals(node))
                .findAny();
    }

    /// The replicas of `partition` that are not leaving, the preferred leader first.
    public static List<ReplicaEntry> staying(PartitionEntry partition) {
        return partition.getReplicasList().stream()
                .filter(replica -> !replica.getIsLeaving())
                .toList();
    }

    /// The nodes of the replicas that are not leaving.
    public static List<String> stayingNodes(PartitionEntry partition) {
        return staying(partition).stream().map(ReplicaEntry::getNode).toList();
    }

    /// The nodes of all replicas.
    public static List<String> nodes(PartitionEntry partition) {
        return partition.getReplicasList().stream().map(ReplicaEntry::getNode).toList();
    }

    /// Whether the replica has all that a voter should have, unless it lags.
    public static boolean votes(ReplicaEntry replica) {
        return replica.getPhase() == Phase.PHASE_FOUNDER || replica.getPhase() == Phase.PHASE_VOTER;
    }

    /// The nodes whose replica of `partition` [#votes].
    public static List<String> voters(PartitionEntry partition) {
        return partition.getReplicasList().stream()
                .filter(Assignments::votes)
                .map(ReplicaEntry::getNode)
                .toList();
    }

    /// Whether the replica leaves before it has become a voter, because its move was cancelled.
    public static boolean isWithdrawn(ReplicaEntry replica) {
        return replica.getIsLeaving() && !votes(replica);
    }

    /// `partition` with `change` applied to its replica on `node`.
    public static PartitionEntry with(
            PartitionEntry partition, String node, Consumer<ReplicaEntry.Builder> change) {
        PartitionEntry.Builder changed = partition.toBuilder();
        changed.getReplicasBuilderList().stream()
                .filter(replica -> replica.getNode().equals(node))
                .forEach(change);
        return changed.build();
    }

    /// `partition` with its replica on `node` as the preferred leader, if it has one there.
    public static PartitionEntry preferring(PartitionEntry partition, String node) {
        List<ReplicaEntry> replicas = new ArrayList<>(partition.getReplicasList());
        replicas.sort(Comparator.comparing(replica -> !replica.getNode().equals(node)));
        return partition.toBuilder().clearReplicas().addAllReplicas(replicas).build();
    }

    /// `partition` in which `seen` has moved on to `phase`, unless that replica has changed
    /// meanwhile.
    public static PartitionEntry advanced(
            PartitionEntry partition, ReplicaEntry seen, Phase phase) {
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
    public static PartitionEntry seedAsVoter(PartitionEntry partition, String node, long ticket) {
        return with(
                partition,
                node,
                seed -> seed.setTicket(ticket).setPhase(Phase.PHASE_VOTER).clearMayBeEmpty());
    }

    /// `partition` without the replica on `node`, if that replica is leaving.
    public static PartitionEntry without(PartitionEntry partition, String node) {
        return partition.toBuilder()
                .clearReplicas()
                .addAllReplicas(
                        partition.getReplicasList().stream()
                                .filter(replica ->
                                        !replica.getNode().equals(node) || !replica.getIsLeaving())
                                .toList())
                .build();
    }
}
