package proglog.named;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.consensus.ClusterNode;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.CopyState;
import proglog.named.v1.CopyState.Phase;
import proglog.named.v1.Founder;
import proglog.named.v1.LogState;

/// Places a log's replicas on live nodes: in different zones as far as possible, and there on the
/// nodes that have the fewest replicas. Immutable.
///
/// @param nodes all nodes of the cluster
/// @param limit how many replicas a node may have, by its name
/// @param format the [LogFormat] that a node reads, by its name
/// @param zone of a node, by its name; empty if it has none
/// @param isDraining whether a node gets replicas only for want of other nodes
record Placement(
        CatalogueState all,
        List<ClusterNode> nodes,
        Predicate<String> isUp,
        ToIntFunction<String> limit,
        ToIntFunction<String> format,
        UnaryOperator<String> zone,
        Predicate<String> isDraining) {

    /// Returns the new `log` with its founders, which are its initial voters.
    LogState founded(LogState log) {
        return founded(log, 0, 1);
    }

    /// Chooses the founders of one of `asked` new partitions, of which `placed` have their
    /// founders.
    LogState founded(LogState log, int placed, int asked) {
        int wanted = Math.min(Assignments.REPLICATION_FACTOR, nodes.size());
        if (withRoom(log).count() < wanted || wanted == 0) {
            nodes.forEach(node -> requireToRead(node.name(), log));
            throw noRoom(log, placed, asked);
        }
        LogState.Builder founded = log.toBuilder();
        while (founded.getCopiesCount() < wanted) {
            ClusterNode node = best(founded.build()).orElseThrow();
            founded.addCopies(
                            CopyState.newBuilder()
                                    .setNode(node.name())
                                    .setPhase(Phase.PHASE_FOUNDER))
                    .addFounders(
                            Founder.newBuilder()
                                    .setName(node.name())
                                    .setRaftAddr(node.raftAddress())
                                    .setRpcAddr(node.rpcAddress()));
        }
        return withBestLeader(founded.build());
    }

    private RuntimeException noRoom(LogState log, int placed, int asked) {
        String full =
                nodes.stream()
                        .map(ClusterNode::name)
                        .filter(node -> !hasRoom(node, log))
                        .map(node -> "%s on %s".formatted(limit.applyAsInt(node), node))
                        .collect(Collectors.joining(", "));
        return Rejection.failedPrecondition(
                "%s: max-log-copies limits the replicas to %s; %sdelete a log, add nodes, or raise max-log-copies (up to 999) and restart the nodes"
                        .formatted(
                                asked == 1
                                        ? "there is no room for another log"
                                        : "only %s of %s partitions fit".formatted(placed, asked),
                                full,
                                placed > 0 ? "ask for at most %s, ".formatted(placed) : ""));
    }

    /// `log` with one more replica, if it has too few and a node is free. A node that has returned
    /// keeps the replica that it was giving up.
    LogState toppedUp(LogState log) {
        if (Assignments.staying(log).size() >= Assignments.REPLICATION_FACTOR) {
            return log;
        }
        Optional<String> back = leaving(log).filter(isUp).findFirst();
        if (back.isPresent()) {
            return withCopy(log, back.get());
        }
        boolean isSettled =
                log.getCopiesList().stream()
                        .allMatch(copy -> Assignments.votes(copy) && !copy.getIsLeaving());
        return isSettled ? firstUp(log).map(node -> withCopy(log, node)).orElse(log) : log;
    }

    /// Returns `log` with its replicas leaving the departed nodes, as far as possible. Each replica
    /// moves to another node. If none is free, a node keeps the replica that it was giving up. The
    /// replica is dropped if the cluster has become too small.
    LogState vacated(LogState log, Predicate<String> isGone) {
        LogState after = log;
        for (CopyState copy : Assignments.staying(log)) {
            if (isGone.test(copy.getNode())) {
                LogState left = left(after, copy.getNode());
                Optional<String> target = successor(after, copy.getNode(), isGone.negate());
                if (target.isPresent()) {
                    after = withCopy(left, target.get());
                } else if (isEnough(left, isGone)) {
                    after = withBestLeader(left);
                }
            }
        }
        return after;
    }

    // The node that takes over from `from`: a free one, or else one whose replica is leaving.
    private Optional<String> successor(LogState log, String from, Predicate<String> isEligible) {
        return firstUp(left(log, from))
                .filter(isEligible)
                .or(() -> leaving(log).filter(isUp.and(isEligible)).findFirst());
    }

    // Whether each remaining node has a replica, and one of those can lead.
    private boolean isEnough(LogState log, Predicate<String> isGone) {
        List<CopyState> staying = Assignments.staying(log);
        return nodes.stream()
                        .map(ClusterNode::name)
                        .filter(isGone.negate())
                        .allMatch(staying.stream().map(CopyState::getNode).toList()::contains)
                && staying.stream()
                        .filter(Assignments::votes)
                        .map(CopyState::getNode)
                        .anyMatch(isUp.and(isGone.negate()));
    }

    /// Returns `log` with the replica on `from` moving to `to`, or to any node if `to` is empty. A
    /// move to a node whose replica is leaving cancels that node's move.
    LogState moved(LogState log, String from, String to) {
        Optional<CopyState> copy = Assignments.on(log, from);
        if (copy.isEmpty()) {
            return log;
        }
        if (copy.get().getIsLeaving()) {
            return redirected(log, to);
        }
        LogState left = left(log, from);
        Optional<String> target =
                to.isEmpty()
                        ? successor(log, from, _ -> true)
                        : Optional.of(
                                leaving(log).anyMatch(to::equals) ? to : requireFree(log, to));
        if (target.isPresent()) {
            return withCopy(left, target.get());
        }
        if (isEnough(left, node -> !isMember(node))) {
            return withBestLeader(left);
        }
        throw Rejection.failedPrecondition(
                ("no other node is up and has room for a replica of '%s': add a node first, raise"
                                + " max-log-copies, or shrink the cluster by stopping %s with"
                                + " leave-on-stop")
                        .formatted(log.getName(), from));
    }

    // A repeated move changes its target if the target is down, or if the request names another.
    private LogState redirected(LogState log, String to) {
        boolean isFree =
                to.isEmpty() ? firstUp(log).isPresent() : Assignments.on(log, to).isEmpty();
        return Assignments.staying(log).stream()
                .filter(copy -> isFree && !Assignments.votes(copy))
                .map(CopyState::getNode)
                .filter(target -> !to.isEmpty() || !isUp.test(target))
                .min(Comparator.comparing(isUp::test))
                .map(target -> moved(log, target, to))
                .orElse(log);
    }

    // The nodes whose replicas are leaving, voters first.
    private static Stream<String> leaving(LogState log) {
        return log.getCopiesList().stream()
                .filter(CopyState::getIsLeaving)
                .sorted(Comparator.comparing(Assignments::isWithdrawn))
                .map(CopyState::getNode);
    }

    private static LogState left(LogState log, String node) {
        return Assignments.with(log, node, copy -> copy.setIsLeaving(true).clearAwaitsSync());
    }

    private boolean isMember(String node) {
        return nodes.stream().anyMatch(one -> one.name().equals(node));
    }

    private String requireFree(LogState log, String node) {
        if (!isMember(node) || !isUp.test(node)) {
            throw new IllegalArgumentException(
                    "no node '%s' is up; proglog servers lists the nodes".formatted(node));
        }
        if (Assignments.on(log, node).isPresent()) {
            throw new IllegalArgumentException(
                    "%s already has a replica of '%s': choose another node"
                            .formatted(node, log.getName()));
        }
        requireToRead(node, log);
        if (!hasRoom(node, log)) {
            throw Rejection.failedPrecondition(
                    ("%s has %s replicas, the maximum that its max-log-copies allows: raise that"
                                    + " setting, or choose another node")
                            .formatted(node, copies(node)));
        }
        return node;
    }

    private LogState withCopy(LogState log, String node) {
        if (Assignments.on(log, node).isPresent()) {
            return withBestLeader(Assignments.with(log, node, copy -> copy.setIsLeaving(false)));
        }
        return withBestLeader(
                log.toBuilder()
                        .addCopies(
                                CopyState.newBuilder().setNode(node).setPhase(Phase.PHASE_FENCED))
                        .build());
    }

    private LogState withBestLeader(LogState log) {
        List<CopyState> copies = new ArrayList<>(log.getCopiesList());
        copies.sort(
                Comparator.comparing(CopyState::getIsLeaving)
                        .thenComparing(copy -> !isUp.test(copy.getNode()))
                        .thenComparingLong(copy -> otherLogsLedBy(copy.getNode(), log)));
        return log.toBuilder().clearCopies().addAllCopies(copies).build();
    }

    private long otherLogsLedBy(String node, LogState log) {
        return all.getLogsMap().values().stream()
                .filter(other ->
                        other.getId() != log.getId() && other.getCopies(0).getNode().equals(node))
                .count();
    }

    private Optional<String> firstUp(LogState log) {
        return best(log).map(ClusterNode::name).filter(isUp);
    }

    // The node for the next replica of `log`.
    private Optional<ClusterNode> best(LogState log) {
        Comparator<String> order =
                Comparator.comparing((String node) -> !isUp.test(node))
                        .thenComparing(isDraining::test)
                        .thenComparingLong(node -> copiesInZoneOf(node, log))
                        .thenComparingLong(this::copies)
                        .thenComparingLong(node -> copiesOfTopic(node, log))
                        .thenComparingLong(node -> otherLogsLedBy(node, log));
        return withRoom(log).min(Comparator.comparing(ClusterNode::name, order));
    }

    private long copiesInZoneOf(String node, LogState log) {
        String own = zone.apply(node);
        return Assignments.staying(log).stream()
                .filter(copy -> !own.isEmpty() && own.equals(zone.apply(copy.getNode())))
                .count();
    }

    private long copiesOfTopic(String node, LogState log) {
        return LogNames.partitions(LogNames.topic(log.getName()), all.getLogsMap()).stream()
                .filter(partition -> Assignments.on(partition, node).isPresent())
                .count();
    }

    private Stream<ClusterNode> withRoom(LogState log) {
        return nodes.stream()
                .filter(node -> reads(node.name(), log))
                .filter(node ->
                        Assignments.on(log, node.name()).isEmpty() && hasRoom(node.name(), log));
    }

    private boolean reads(String node, LogState log) {
        return format.applyAsInt(node) >= new TopicSettings(log).format();
    }

    private void requireToRead(String node, LogState log) {
        if (!reads(node, log)) {
            throw Rejection.failedPrecondition(
                    "%s is too old for the settings of '%s': upgrade it"
                            .formatted(node, log.getName()));
        }
    }

    // Consumers must be able to read the topics that have filled a cluster.
    boolean hasRoom(String node, LogState log) {
        int most = limit.applyAsInt(node);
        return copies(node) < most || (log.getName().equals(LogNames.GROUPS) && most > 0);
    }

    long copies(String node) {
        return all.getLogsMap().values().stream()
                .filter(log -> Assignments.on(log, node).isPresent())
                .count();
    }
}
