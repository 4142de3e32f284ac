package proglog.named;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;
import proglog.named.v1.NodeReport;
import proglog.named.v1.RebalanceResponse;
import proglog.named.v1.RebalanceResponse.Move;

/// Decides the next step of a rebalance, from one catalogue and one round of reports. Immutable.
///
/// A rebalance has no state of its own. A move that has begun is in the catalogue, and counts as
/// done in the next [BalancePlan]. So the rebalance can be interrupted or run twice at once, and
/// takes in topics that are created or deleted meanwhile.
final class Rebalance {

    private final Placement placement;
    private final Descriptions reports;
    private final Set<String> without;
    private final List<LogInfo> logs;
    private final BalancePlan plan;

    /// Fails if there can be no plan now.
    ///
    /// @param without the nodes to empty
    Rebalance(Placement placement, Descriptions reports, Set<String> without) {
        this.placement = placement;
        this.reports = reports;
        this.without = without;
        this.logs = reports.of(placement.all().getLogsMap().values());
        List<BalancePlan.Node> nodes = nodes().stream().map(this::node).toList();
        long remaining = nodes.stream().filter(node -> !without.contains(node.name())).count();
        if (!without.isEmpty() && remaining < Assignments.REPLICATION_FACTOR) {
            throw Rejection.failedPrecondition(
                    "only %s of the nodes would remain, and a partition has three replicas: add a node first, or shrink the cluster with leave-on-stop"
                            .formatted(remaining));
        }
        this.plan =
                BalancePlan.of(
                        nodes,
                        logs.stream()
                                .map(log ->
                                        new BalancePlan.Log(
                                                log.getName(), log.getBytes(), staying(log)))
                                .toList());
        plan.replicas()
                .forEach((log, planned) -> {
                    if (planned.stream().anyMatch(without::contains)) {
                        throw Rejection.failedPrecondition(
                                "the remaining nodes have no room for '%s': add a node, free their disks, or raise their max-log-copies"
                                        .formatted(log));
                    }
                });
    }

    // The names of the cluster's nodes, and of former nodes that still have a replica.
    private Set<String> nodes() {
        Set<String> names = new TreeSet<>(reports.answers().keySet());
        logs.forEach(log -> names.addAll(staying(log)));
        return names;
    }

    private BalancePlan.Node node(String name) {
        Optional<NodeReport> report = reports.report(name).filter(said -> !said.getIsStopping());
        // The leader of an earlier version would not wait until a new replica is in sync.
        if (report.filter(said -> !said.hasSpareBytes()).isPresent()) {
            throw Rejection.failedPrecondition(
                    "%s is of an earlier version: upgrade all nodes first".formatted(name));
        }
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
                logs.stream()
                        .filter(log -> joining(log).anyMatch(copy -> copy.getNode().equals(name)))
                        .mapToLong(log ->
                                Math.max(0, log.getBytes() - replicas(log).report(name).getBytes()))
                        .sum();
        return new BalancePlan.Node(
                name, zone, said.getMaxCopies(), said.getSpareBytes() - arriving);
    }

    private LogState state(String log) {
        return placement.all().getLogsOrThrow(log);
    }

    private ReplicaSet replicas(LogInfo log) {
        return new ReplicaSet(state(log.getName()), reports::report);
    }

    private List<String> staying(LogInfo log) {
        return Assignments.staying(state(log.getName())).stream().map(CopyState::getNode).toList();
    }

    private static Stream<CopyInfo> joining(LogInfo log) {
        return log.getCopiesList().stream()
                .filter(copy -> copy.getRole() == CopyInfo.Role.ROLE_JOINING);
    }

    private boolean isMoving(String log) {
        return state(log).getCopiesList().stream().anyMatch(CopyState::getIsLeaving);
    }

    private List<LogInfo> moving() {
        return logs.stream().filter(log -> isMoving(log.getName())).toList();
    }

    private String leader(String log) {
        return plan.replicas(log).getFirst();
    }

    /// The move to begin now, if at most `maxMoving` logs may move at once.
    Optional<Move> next(int maxMoving) {
        boolean hasSlot = moving().size() < maxMoving;
        return plan.moves().stream()
                .filter(move -> maxMoving > 0 && (hasSlot || isMoving(move.getLog())))
                .filter(this::mayBegin)
                .min(Comparator.comparing(move -> !isRescue(move)));
    }

    // A move does not add to the troubles of a log, unless it replaces the replica that has them.
    private boolean mayBegin(Move move) {
        LogState log = state(move.getLog());
        ReplicaSet replicas = new ReplicaSet(log, reports::report);
        long othersInSync =
                replicas.inSync().stream().filter(node -> !node.equals(move.getFrom())).count();
        return replicas.hasLeader()
                && (Assignments.on(log, move.getTo()).isPresent()
                        || placement.hasRoom(move.getTo(), log))
                && (isRescue(move)
                        || (!isMoving(log.getName()) && othersInSync == log.getCopiesCount() - 1));
    }

    private boolean isRescue(Move move) {
        return without.contains(move.getFrom())
                && !new ReplicaSet(state(move.getLog()), reports::report)
                        .inSync()
                        .contains(move.getFrom());
    }

    /// The log of `move` once the move has begun.
    LogState begun(Move move) {
        LogState log = placement.moved(state(move.getLog()), move.getFrom(), move.getTo());
        return Assignments.preferring(
                Assignments.with(log, move.getFrom(), copy -> copy.setAwaitsSync(true)),
                leader(move.getLog()));
    }

    /// The logs that need no further move and lack their planned leader, with that leader as the
    /// preferred one.
    List<LogState> withPlannedLeaders() {
        return logs.stream()
                .filter(this::lacksLeader)
                .filter(log -> staying(log).containsAll(plan.replicas(log.getName())))
                .map(log -> Assignments.preferring(state(log.getName()), leader(log.getName())))
                .toList();
    }

    private boolean lacksLeader(LogInfo log) {
        String planned = leader(log.getName());
        return !log.getLeader().equals(planned) || !staying(log).getFirst().equals(planned);
    }

    /// The plan, and how far it has got.
    RebalanceResponse.Builder describe() {
        RebalanceResponse.Builder response =
                RebalanceResponse.newBuilder()
                        .addAllMoves(plan.moves())
                        .addAllMoving(moving().stream().map(LogInfo::getName).toList())
                        .setLeaderChanges((int) logs.stream().filter(this::lacksLeader).count())
                        .setLag(logs.stream().mapToLong(Rebalance::lag).sum())
                        .addAllLackingZones(plan.lackingZones())
                        .setObstacle(obstacle());
        nodes().forEach(node -> response.addNodes(describe(node)));
        return response;
    }

    private static long lag(LogInfo log) {
        return joining(log).mapToLong(copy -> log.getNext() - copy.getNext()).sum();
    }

    private RebalanceResponse.Node describe(String node) {
        List<LogInfo> now = logs.stream().filter(log -> staying(log).contains(node)).toList();
        List<LogInfo> planned =
                logs.stream().filter(log -> plan.replicas(log.getName()).contains(node)).toList();
        return RebalanceResponse.Node.newBuilder()
                .setName(node)
                .setZone(placement.zone().apply(node))
                .setReplicas(now.size())
                .setPlannedReplicas(planned.size())
                .setLeaders((int) logs.stream().filter(log -> log.getLeader().equals(node)).count())
                .setPlannedLeaders(
                        (int)
                                planned.stream()
                                        .filter(log -> leader(log.getName()).equals(node))
                                        .count())
                .setBytes(now.stream().mapToLong(LogInfo::getBytes).sum())
                .setPlannedBytes(planned.stream().mapToLong(LogInfo::getBytes).sum())
                .setLacksRoom(plan.lackingRoom().contains(node))
                .build();
    }

    // The trouble of the first log that is waited for.
    private String obstacle() {
        if (logs.stream().anyMatch(this::isCopying)
                || (moving().isEmpty() && next(1).isPresent())) {
            return "";
        }
        Stream<LogInfo> unplaced =
                logs.stream()
                        .filter(log -> !staying(log).containsAll(plan.replicas(log.getName())));
        return Stream.of(moving().stream(), unplaced, logs.stream().filter(this::lacksLeader))
                .flatMap(waiting -> waiting)
                .findFirst()
                .map(log -> "'%s' %s".formatted(log.getName(), trouble(log)))
                .orElse("");
    }

    private boolean isCopying(LogInfo log) {
        return !log.getLeader().isEmpty()
                && joining(log).anyMatch(copy -> replicas(log).works(copy.getNode()));
    }

    private String trouble(LogInfo log) {
        if (log.getLeader().isEmpty()) {
            return "has no leader";
        }
        return log.getCopiesList().stream()
                .filter(copy -> !copy.getProblem().isEmpty())
                .map(copy -> "on %s: %s".formatted(copy.getNode(), copy.getProblem()))
                .findFirst()
                .orElse("is changing its replicas or its leader");
    }
}
