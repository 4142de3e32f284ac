package proglog.topics.placement;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.Rejection;
import proglog.topics.cluster.Descriptions;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.RebalanceResponse;
import proglog.topics.v1.RebalanceResponse.Move;
import proglog.topics.v1.ReplicaEntry;

/// Decides the next step of a rebalance, from one catalogue and one round of reports. Immutable.
///
/// A rebalance has no state of its own. A move that has begun is in the catalogue, and counts as
/// done in the next [BalancePlan]. So the rebalance can be interrupted or run twice at once, and
/// takes in topics that are created or deleted meanwhile.
public final class Rebalance {

    private final Placement placement;
    private final Descriptions reports;
    private final Set<String> without;
    private final List<LogInfo> partitions;
    private final BalancePlan plan;

    /// Fails if there can be no plan now.
    ///
    /// @param without the nodes to empty
    public Rebalance(
            Placement placement, Descriptions reports, Set<String> without, Planner planner) {
        this.placement = placement;
        this.reports = reports;
        this.without = without;
        this.partitions = reports.of(placement.all().getPartitionsMap().values());
        List<BalancePlan.Node> nodes = nodes().stream().map(this::node).toList();
        long remaining = nodes.stream().filter(node -> !without.contains(node.name())).count();
        if (remaining < nodes.size() && remaining < Assignments.REPLICATION_FACTOR) {
            Advice.requireOtherNodes(placement.nodes());
            throw Rejection.failedPrecondition(
                    "only %s of the nodes would remain, and a partition has three replicas: add a node first, or shrink the cluster with leave-on-stop%s"
                            .formatted(remaining, drainingNote()));
        }
        this.plan =
                planner.plan(
                        nodes,
                        partitions.stream()
                                .map(partition ->
                                        new BalancePlan.PartitionLoad(
                                                partition.getName(),
                                                partition.getBytes(),
                                                staying(partition)))
                                .toList());
        plan.replicas()
                .forEach((partition, planned) -> {
                    if (planned.stream().anyMatch(without::contains)) {
                        throw Rejection.failedPrecondition(
                                "the remaining nodes have no room for '%s': add a node, free their disks, or raise their max-log-copies%s%s"
                                        .formatted(partition, barredNote(), drainingNote()));
                    }
                });
    }

    private String drainingNote() {
        List<String> draining = nodes().stream().filter(placement.isDraining()).toList();
        return draining.isEmpty()
                ? ""
                : "; ./proglog rebalance --cancel ends the draining of "
                        + String.join(", ", draining);
    }

    private String barredNote() {
        return nodes().stream()
                .filter(node -> !differences(node).isEmpty())
                .map(node ->
                        "; %s gets no replicas: %s"
                                .formatted(node, String.join("; ", differences(node))))
                .collect(Collectors.joining());
    }

    private List<String> differences(String node) {
        return without.contains(node) ? List.of() : placement.differences().apply(node);
    }

    // The names of the cluster's nodes, and of former nodes that still have a replica.
    private Set<String> nodes() {
        Set<String> names = new TreeSet<>(reports.responses().keySet());
        partitions.forEach(partition -> names.addAll(staying(partition)));
        return names;
    }

    private BalancePlan.Node node(String name) {
        Optional<NodeReport> report = reports.report(name).filter(said -> !said.getIsStopping());
        String zone = placement.zone().apply(name);
        if (without.contains(name)) {
            return new BalancePlan.Node(name, zone, 0, 0);
        }
        NodeReport said =
                report.orElseThrow(() ->
                        Rejection.failedPrecondition(
                                "%1$s is down: start it, or give up its replicas with --without %1$s"
                                        .formatted(name)));
        long arriving =
                partitions.stream()
                        .filter(partition ->
                                joining(partition)
                                        .anyMatch(replica -> replica.getNode().equals(name)))
                        .mapToLong(partition ->
                                Math.max(
                                        0,
                                        partition.getBytes()
                                                - replicas(partition).report(name).getBytes()))
                        .sum();
        return new BalancePlan.Node(
                name,
                zone,
                said.getMaxReplicas(),
                said.getSpareBytes() - arriving,
                placement.differs(name));
    }

    private PartitionEntry state(String partition) {
        return placement.all().getPartitionsOrThrow(partition);
    }

    private ReplicaSet replicas(LogInfo partition) {
        return new ReplicaSet(state(partition.getName()), reports::report);
    }

    private List<String> staying(LogInfo partition) {
        return Assignments.stayingNodes(state(partition.getName()));
    }

    private static Stream<CopyInfo> joining(LogInfo partition) {
        return partition.getCopiesList().stream()
                .filter(replica -> replica.getRole() == CopyInfo.Role.ROLE_JOINING);
    }

    private boolean isMoving(String partition) {
        return state(partition).getReplicasList().stream().anyMatch(ReplicaEntry::getIsLeaving);
    }

    private List<LogInfo> moving() {
        return partitions.stream().filter(partition -> isMoving(partition.getName())).toList();
    }

    private String leader(String partition) {
        return plan.replicas(partition).getFirst();
    }

    /// The move to begin now, if at most `maxMoving` partitions may move at once.
    public Optional<Move> next(int maxMoving) {
        boolean hasSlot = moving().size() < maxMoving;
        return plan.moves().stream()
                .filter(move -> maxMoving > 0 && (hasSlot || isMoving(move.getLog())))
                .filter(this::mayBegin)
                .min(Comparator.comparing(move -> !isRescue(move)));
    }

    // A move does not add to the troubles of a partition, unless it replaces the replica that has
    // them.
    private boolean mayBegin(Move move) {
        PartitionEntry partition = state(move.getLog());
        ReplicaSet replicas = new ReplicaSet(partition, reports::report);
        long othersInSync =
                replicas.inSync().stream().filter(node -> !node.equals(move.getFrom())).count();
        return replicas.hasLeader()
                && (Assignments.on(partition, move.getTo()).isPresent()
                        || placement.hasRoom(move.getTo(), partition))
                && (isRescue(move)
                        || (!isMoving(partition.getName())
                                && othersInSync == partition.getReplicasCount() - 1));
    }

    private boolean isRescue(Move move) {
        return without.contains(move.getFrom())
                && !new ReplicaSet(state(move.getLog()), reports::report)
                        .inSync()
                        .contains(move.getFrom());
    }

    /// The partition of `move` once the move has begun.
    public PartitionEntry begun(Move move) {
        PartitionEntry partition =
                placement.moved(state(move.getLog()), move.getFrom(), move.getTo());
        return Assignments.preferring(
                Assignments.with(partition, move.getFrom(), replica -> replica.setAwaitsSync(true)),
                leader(move.getLog()));
    }

    /// The partitions that need no further move and lack their planned leader, with that leader as
    /// the preferred one.
    public List<PartitionEntry> withPlannedLeaders() {
        return partitions.stream()
                .filter(this::lacksLeader)
                .filter(partition ->
                        staying(partition).containsAll(plan.replicas(partition.getName())))
                .map(partition ->
                        Assignments.preferring(
                                state(partition.getName()), leader(partition.getName())))
                .toList();
    }

    private boolean lacksLeader(LogInfo partition) {
        String planned = leader(partition.getName());
        return !partition.getLeader().equals(planned)
                || !staying(partition).getFirst().equals(planned);
    }

    /// The plan, and how far it has got.
    public RebalanceResponse.Builder describe() {
        RebalanceResponse.Builder response =
                RebalanceResponse.newBuilder()
                        .addAllMoves(plan.moves())
                        .addAllMoving(moving().stream().map(LogInfo::getName).toList())
                        .setLeaderChanges(
                                (int) partitions.stream().filter(this::lacksLeader).count())
                        .setLag(partitions.stream().mapToLong(Rebalance::lag).sum())
                        .addAllLackingZones(plan.lackingZones())
                        .setObstacle(obstacle());
        nodes().forEach(node -> response.addNodes(describe(node)));
        return response;
    }

    private static long lag(LogInfo partition) {
        return joining(partition)
                .mapToLong(replica -> Math.max(0, partition.getNext() - replica.getNext()))
                .sum();
    }

    private RebalanceResponse.Node describe(String node) {
        List<LogInfo> now =
                partitions.stream().filter(partition -> staying(partition).contains(node)).toList();
        List<LogInfo> planned =
                partitions.stream()
                        .filter(partition -> plan.replicas(partition.getName()).contains(node))
                        .toList();
        return RebalanceResponse.Node.newBuilder()
                .setName(node)
                .setZone(placement.zone().apply(node))
                .setReplicas(now.size())
                .setPlannedReplicas(planned.size())
                .setLeaders(
                        (int)
                                partitions.stream()
                                        .filter(partition -> partition.getLeader().equals(node))
                                        .count())
                .setPlannedLeaders(
                        (int)
                                planned.stream()
                                        .filter(partition ->
                                                leader(partition.getName()).equals(node))
                                        .count())
                .setBytes(now.stream().mapToLong(LogInfo::getBytes).sum())
                .setPlannedBytes(planned.stream().mapToLong(LogInfo::getBytes).sum())
                .setLacksRoom(plan.lackingRoom().contains(node))
                .setIsDraining(without.contains(node))
                .addAllDifferences(differences(node))
                .build();
    }

    // The trouble of the first partition that is waited for.
    private String obstacle() {
        if (partitions.stream().anyMatch(this::isCopying)
                || (moving().isEmpty() && next(1).isPresent())) {
            return "";
        }
        Stream<LogInfo> unplaced =
                partitions.stream()
                        .filter(partition ->
                                !staying(partition)
                                        .containsAll(plan.replicas(partition.getName())));
        return Stream.of(moving().stream(), unplaced, partitions.stream().filter(this::lacksLeader))
                .flatMap(waiting -> waiting)
                .findFirst()
                .map(partition -> "'%s' %s".formatted(partition.getName(), trouble(partition)))
                .orElse("");
    }

    private boolean isCopying(LogInfo partition) {
        return !partition.getLeader().isEmpty()
                && joining(partition)
                        .anyMatch(replica -> replicas(partition).works(replica.getNode()));
    }

    private String trouble(LogInfo partition) {
        if (partition.getLeader().isEmpty()) {
            return "has no leader";
        }
        return partition.getCopiesList().stream()
                .filter(replica -> !replica.getProblem().isEmpty())
                .map(replica -> "on %s: %s".formatted(replica.getNode(), replica.getProblem()))
                .findFirst()
                .orElse("is changing its replicas or its leader");
    }
}
