package proglog.topics.replicas;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.text.ShellCommand;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.Descriptions;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.placement.Placement;
import proglog.topics.placement.Replacement;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// Moves replicas away from nodes that are lost or leave. It only changes the catalogue, and each
/// partition's leader does the rest. Thread-safe.
public final class Reassignments {

    /// The default of `replace-after`, which is longer than a reboot.
    public static final Duration REPLACE_AFTER = Duration.ofMinutes(5);

    private static final Logger logger = LoggerFactory.getLogger(Reassignments.class);
    private static final Duration LEAVE = Duration.ofMinutes(10); // the chart waits as long
    private static final Duration LEAVE_WITHOUT_PROGRESS = Duration.ofSeconds(30);
    private static final Duration LEAVE_ROUND = Duration.ofSeconds(5);
    private static final Duration POLL_PERIOD = Duration.ofMillis(50);

    private final ReplicaContext node;
    private final NodeStatuses reports;
    private volatile List<String> stuck = List.of(); // written by one step at a time

    Reassignments(ReplicaContext node) {
        this.node = node;
        this.reports = node.reports();
    }

    /// Takes a `Step.Reassign`. The detailed reports have the sizes, and show a node that has begun
    /// to stop.
    void replace(Set<String> lost) {
        // A node may return while this step waits.
        Predicate<String> isLost = name -> lost.contains(name) && reports.node(name).isEmpty();
        CatalogueState before = node.catalogue().state();
        Replacement due = Replacement.of(node.placement(before), isLost);
        if (due.after().equals(before) && due.stuck().equals(stuck)) {
            return;
        }
        Descriptions detailed = new Descriptions(reports.askAll());
        Function<CatalogueState, Replacement> plan =
                all -> Replacement.of(node.placement(all).by(detailed), isLost);
        CatalogueState after =
                node.editor()
                        .editTopic("replicas", all -> plan.apply(all).after(), Deadline.never());
        warnOf(plan.apply(after).stuck());
        if (after.getPlacement() == before.getPlacement()) {
            throw new LogUnavailableException("no replica can be replaced now");
        }
    }

    private void warnOf(List<String> now) {
        if (!stuck.containsAll(now)) {
            logger.warn(
                    "the lost replicas of {} are not replaced: no node that is up and not draining"
                        + " has room for them in a zone that they lack. Start the lost node, add a"
                        + " node, or accept fewer zones with ./proglog rebalance --without <node>",
                    now);
        }
        stuck = now;
    }

    private void warnOfLostZones(CatalogueState before, CatalogueState after) {
        Placement placement = node.placement(after);
        List<String> narrowed =
                after.getPartitionsMap().values().stream()
                        .filter(now -> {
                            PartitionEntry was = before.getPartitionsOrDefault(now.getName(), now);
                            return placement.zones(now)
                                    < Math.min(
                                            placement.zones(was), Assignments.staying(now).size());
                        })
                        .map(PartitionEntry::getName)
                        .toList();
        if (!narrowed.isEmpty()) {
            logger.warn(
                    "{} are in fewer zones now, because no other node has room for them in this"
                            + " node's zone; add a node there, and run ./proglog rebalance",
                    narrowed);
        }
    }

    /// Gives up all replicas of this node, which leaves the cluster, and waits while the moves make
    /// progress. Another node may be leaving too, and a partition would lose its majority with
    /// both.
    void leave() {
        Deadline end = Deadline.after(LEAVE);
        Deadline patience = end.atMost(LEAVE_WITHOUT_PROGRESS);
        List<PartitionEntry> before = held();
        while (!held().isEmpty() && !patience.hasPassed() && moveAway(patience)) {
            List<PartitionEntry> now = held();
            if (!now.equals(before) || now.stream().anyMatch(this::isBeingCopied)) {
                patience = end.atMost(LEAVE_WITHOUT_PROGRESS);
            }
            before = now;
        }
        if (!held().isEmpty()) {
            logger.warn(
                    "this node stops before it has handed over its replicas of {}; if a partition"
                            + " is left without a leader, start the node again, and empty it with"
                            + " {}",
                    held().stream().map(PartitionEntry::getName).toList(),
                    ShellCommand.of("./proglog rebalance").option("--without", node.name()));
        }
    }

    // Each round places the replicas again, because a chosen node may have begun to leave, too.
    // Returns false if no other node can take the replicas that are left.
    private boolean moveAway(Deadline deadline) {
        Descriptions detailed = new Descriptions(reports.askAll());
        CatalogueState before = node.catalogue().state();
        try {
            warnOfLostZones(
                    before,
                    node.editor().editTopic("replicas", all -> left(all, detailed), deadline));
        } catch (CommitLogException failure) {
            logger.warn("this node cannot give up its replicas yet: {}", failure.getMessage());
            return deadline.pause(POLL_PERIOD);
        }
        if (held().stream().noneMatch(this::isLeaving)) {
            return false;
        }
        logger.info("this node stops once it has handed over {} more replicas", held().size());
        var _ =
                deadline.atMost(LEAVE_ROUND)
                        .poll(POLL_PERIOD, () -> held().stream().noneMatch(this::isLeaving));
        return !Thread.currentThread().isInterrupted();
    }

    // A replica that downloads a snapshot shows no progress in its report.
    private boolean isBeingCopied(PartitionEntry partition) {
        ReplicaSet replicas = reports.replicas(partition);
        return replicas.hasLeader()
                && Assignments.staying(partition).stream()
                        .anyMatch(one -> !Assignments.votes(one) && replicas.works(one.getNode()));
    }

    private CatalogueState left(CatalogueState all, Descriptions detailed) {
        Placement placement = node.placement(all).by(detailed);
        for (PartitionEntry partition : all.getPartitionsMap().values()) {
            placement = placement.with(placement.leftBy(partition, node.name()));
        }
        return placement.all();
    }

    private List<PartitionEntry> held() {
        return node.catalogue().state().getPartitionsMap().values().stream()
                .filter(partition -> Assignments.on(partition, node.name()).isPresent())
                .toList();
    }

    private boolean isLeaving(PartitionEntry partition) {
        return Assignments.on(partition, node.name())
                .filter(ReplicaEntry::getIsLeaving)
                .isPresent();
    }
}
