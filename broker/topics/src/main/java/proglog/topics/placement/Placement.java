package proglog.topics.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.Rejection;
import proglog.topics.cluster.Descriptions;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// Places a partition's replicas on live nodes: in different zones as far as possible, and there on
/// the nodes that have room on their disks and the fewest replicas. Not thread-safe.
///
/// @param draft the catalogue, with the partitions that [#with] has added
/// @param nodes all nodes of the cluster
/// @param limit how many replicas a node may have, by its name
/// @param zone of a node, by its name; empty if it has none
/// @param isDraining whether a node gets replicas only for want of other nodes
/// @param reports by the name of the node; empty for a node that does not respond
/// @param differences how a node differs from the others, as `NodeStatuses.differences` says
public record Placement(
        Draft draft,
        List<ClusterNode> nodes,
        Predicate<String> isUp,
        ToIntFunction<String> limit,
        UnaryOperator<String> zone,
        Predicate<String> isDraining,
        Function<String, Optional<NodeReport>> reports,
        Function<String, List<String>> differences) {

    /// This placement with the sizes of replicas and disks that the `detailed` reports have.
    public Placement by(Descriptions detailed) {
        Predicate<String> hasReported = isUp.and(node -> detailed.report(node).isPresent());
        return new Placement(
                new Draft(all(), new DiskRoom(detailed::report)),
                nodes,
                hasReported,
                limit,
                zone,
                isDraining,
                detailed::report,
                differences);
    }

    /// Adds `partition` to the draft, so that later choices count it. Returns this placement.
    public Placement with(PartitionEntry partition) {
        draft.put(partition);
        return this;
    }

    /// The catalogue as it is drafted.
    public CatalogueState all() {
        return draft.all();
    }

    /// `partition` with one more replica, if it has too few and a node is free. A node that has
    /// returned keeps the replica that it was giving up.
    PartitionEntry toppedUp(PartitionEntry partition) {
        if (Assignments.staying(partition).size() >= Assignments.REPLICATION_FACTOR) {
            return partition;
        }
        Optional<String> back = leaving(partition).filter(isUp).findFirst();
        if (back.isPresent()) {
            return withReplica(partition, back.get());
        }
        boolean isSettled =
                partition.getReplicasList().stream()
                        .allMatch(replica -> Assignments.votes(replica) && !replica.getIsLeaving());
        return isSettled
                ? firstUp(partition).map(node -> withReplica(partition, node)).orElse(partition)
                : partition;
    }

    /// Returns `partition` with its replicas leaving the departed nodes, as far as possible. Each
    /// replica moves to another node. If none is free, a node keeps the replica that it was giving
    /// up. The replica is dropped if the cluster has become too small.
    PartitionEntry vacated(PartitionEntry partition, Predicate<String> isGone) {
        return vacated(partition, isGone, (_, _) -> true);
    }

    /// Like [#vacated], for nodes that may only be down for long. A replica stays where it is
    /// unless a node that is not draining can take it, and the partition is then in as many zones.
    PartitionEntry replaced(PartitionEntry partition, Predicate<String> isLost) {
        return vacated(
                partition,
                isLost,
                (left, node) -> !isDraining.test(node) && zones(left, node) >= zones(partition));
    }

    /// Returns `partition` without its replica on `node`, which leaves the cluster. If that leaves
    /// fewer than three, the replicas of former nodes go as well: the rest needs a majority.
    public PartitionEntry leftBy(PartitionEntry partition, String node) {
        PartitionEntry after = vacated(partition, node::equals);
        return Assignments.staying(after).size() < Assignments.staying(partition).size()
                ? vacated(partition, name -> name.equals(node) || !isMember(name))
                : after;
    }

    /// In how many zones the replicas of `partition` and the nodes `more` are. A node without a
    /// zone counts as a zone of its own.
    public long zones(PartitionEntry partition, String... more) {
        return Stream.concat(Assignments.stayingNodes(partition).stream(), Stream.of(more))
                .map(node -> zone.apply(node).isEmpty() ? "node " + node : zone.apply(node))
                .distinct()
                .count();
    }

    private PartitionEntry vacated(
            PartitionEntry partition,
            Predicate<String> isGone,
            BiPredicate<PartitionEntry, String> mayTake) {
        PartitionEntry after = partition;
        for (ReplicaEntry replica : Assignments.staying(partition)) {
            if (isGone.test(replica.getNode())) {
                PartitionEntry left = left(after, replica.getNode());
                Optional<String> target =
                        successor(
                                after,
                                replica.getNode(),
                                isGone.negate().and(node -> mayTake.test(left, node)));
                if (target.isPresent()) {
                    after = withReplica(left, target.get());
                } else if (isEnough(left, isGone)) {
                    after = withBestLeader(left);
                }
            }
        }
        return after;
    }

    // The node that takes over from `from`: a free one, or else one whose replica is leaving.
    private Optional<String> successor(
            PartitionEntry partition, String from, Predicate<String> isEligible) {
        return firstUp(left(partition, from), isEligible)
                .or(() -> leaving(partition).filter(isUp.and(isEligible)).findFirst());
    }

    // Whether each remaining node has a replica, and one of those can lead.
    private boolean isEnough(PartitionEntry partition, Predicate<String> isGone) {
        List<ReplicaEntry> staying = Assignments.staying(partition);
        return nodes.stream()
                        .map(ClusterNode::name)
                        .filter(isGone.negate())
                        .allMatch(Assignments.stayingNodes(partition)::contains)
                && staying.stream()
                        .filter(Assignments::votes)
                        .map(ReplicaEntry::getNode)
                        .anyMatch(isUp.and(isGone.negate()));
    }

    /// Returns `partition` with the replica on `from` moving to `to`, or to any node if `to` is
    /// empty. A move to a node whose replica is leaving cancels that node's move.
    public PartitionEntry moved(PartitionEntry partition, String from, String to) {
        Advice.requireOtherNodes(nodes);
        Optional<ReplicaEntry> replica = Assignments.on(partition, from);
        if (replica.isEmpty()) {
            return partition;
        }
        if (replica.get().getIsLeaving()) {
            return redirected(partition, to);
        }
        PartitionEntry left = left(partition, from);
        Optional<String> target =
                to.isEmpty()
                        ? successor(partition, from, _ -> true)
                        : Optional.of(
                                leaving(partition).anyMatch(to::equals)
                                        ? to
                                        : requireFree(partition, to));
        if (target.isPresent()) {
            return withReplica(left, target.get());
        }
        if (isEnough(left, node -> !isMember(node))) {
            return withBestLeader(left);
        }
        throw Rejection.failedPrecondition(
                ("no other node is up and has room for a replica of '%s': add a node first, free a"
                     + " disk, raise max-log-copies, or shrink the cluster by stopping %s with"
                     + " leave-on-stop")
                        .formatted(partition.getName(), from));
    }

    // A repeated move changes its target if the target is down, or if the request names another.
    private PartitionEntry redirected(PartitionEntry partition, String to) {
        boolean isFree =
                to.isEmpty()
                        ? firstUp(partition).isPresent()
                        : Assignments.on(partition, to).isEmpty();
        return Assignments.staying(partition).stream()
                .filter(replica -> isFree && !Assignments.votes(replica))
                .map(ReplicaEntry::getNode)
                .filter(target -> !to.isEmpty() || !isUp.test(target))
                .min(Comparator.comparing(isUp::test))
                .map(target -> moved(partition, target, to))
                .orElse(partition);
    }

    // The nodes whose replicas are leaving, voters first.
    private static Stream<String> leaving(PartitionEntry partition) {
        return partition.getReplicasList().stream()
                .filter(ReplicaEntry::getIsLeaving)
                .sorted(Comparator.comparing(Assignments::isWithdrawn))
                .map(ReplicaEntry::getNode);
    }

    private static PartitionEntry left(PartitionEntry partition, String node) {
        return Assignments.with(
                partition,
                node,
                replica -> replica.setIsLeaving(true).clearAwaitsSync().clearOriginalNodes());
    }

    private boolean isMember(String node) {
        return nodes.stream().anyMatch(one -> one.name().equals(node));
    }

    private String requireFree(PartitionEntry partition, String node) {
        if (!isMember(node) || !isUp.test(node)) {
            throw new IllegalArgumentException(
                    "no node '%s' is up; proglog servers lists the nodes".formatted(node));
        }
        if (Assignments.on(partition, node).isPresent()) {
            throw new IllegalArgumentException(
                    "%s already has a replica of '%s': choose another node"
                            .formatted(node, partition.getName()));
        }
        if (!hasRoom(node, partition)) {
            throw Rejection.failedPrecondition(
                    ("%s has %s replicas, the maximum that its max-log-copies allows: raise that"
                                    + " setting, or choose another node")
                            .formatted(node, replicasOn(node)));
        }
        return node;
    }

    private PartitionEntry withReplica(PartitionEntry partition, String node) {
        if (Assignments.on(partition, node).isPresent()) {
            return withBestLeader(
                    Assignments.with(partition, node, replica -> replica.setIsLeaving(false)));
        }
        return withBestLeader(
                partition.toBuilder()
                        .addReplicas(
                                ReplicaEntry.newBuilder()
                                        .setNode(node)
                                        .setPhase(Phase.PHASE_FENCED))
                        .build());
    }

    PartitionEntry withBestLeader(PartitionEntry partition) {
        List<ReplicaEntry> replicas = new ArrayList<>(partition.getReplicasList());
        replicas.sort(new NodeRanking(this, partition).forLeader());
        return partition.toBuilder().clearReplicas().addAllReplicas(replicas).build();
    }

    private Optional<String> firstUp(PartitionEntry partition) {
        return firstUp(partition, _ -> true);
    }

    private Optional<String> firstUp(PartitionEntry partition, Predicate<String> isEligible) {
        return best(partition, isUp.and(isEligible).and(node -> fits(node, partition)))
                .map(ClusterNode::name);
    }

    /// Whether the disk of `node` has room for a replica of `partition`.
    public boolean fits(String node, PartitionEntry partition) {
        return draft.fits(node, partition);
    }

    boolean differs(String node) {
        return !differences.apply(node).isEmpty();
    }

    /// The node for the next replica of `partition`.
    Optional<ClusterNode> best(PartitionEntry partition, Predicate<String> isEligible) {
        Comparator<String> order = new NodeRanking(this, partition).forReplica();
        return withRoom(partition)
                .filter(node -> isEligible.test(node.name()))
                .min(Comparator.comparing(ClusterNode::name, order));
    }

    Stream<ClusterNode> withRoom(PartitionEntry partition) {
        return nodes.stream()
                .filter(node -> Assignments.on(partition, node.name()).isEmpty())
                .filter(node -> hasRoom(node.name(), partition));
    }

    // Consumers must be able to read the topics that have filled a cluster.
    public boolean hasRoom(String node, PartitionEntry partition) {
        int most = limit.applyAsInt(node);
        return replicasOn(node) < most
                || (partition.getName().equals(PartitionNames.GROUPS) && most > 0);
    }

    public long replicasOn(String node) {
        return draft.replicasOn(node);
    }
}
