package proglog.named;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;

/// Keeps the replicas on the nodes of the cluster, which are the voters of the default log: a
/// partition has three replicas there, or one on each node. It only changes the catalogue, and each
/// partition's [VoterController] does the rest. Thread-safe.
final class Reassignments {

    private static final Logger logger = LoggerFactory.getLogger(Reassignments.class);
    private static final Duration DEPARTED = Duration.ofMinutes(5); // longer than a reboot
    private static final Duration LEAVE = Duration.ofSeconds(4);
    private static final Duration POLL_PERIOD = Duration.ofMillis(50);

    private final ReplicaContext node;
    private final NodeStatuses reports;
    private final Duration departed;
    private final AtomicBoolean isBusy = new AtomicBoolean();

    Reassignments(ReplicaContext node) {
        this(node, DEPARTED);
    }

    /// @param departed how long a node that is not a voter may be silent before it is replaced
    Reassignments(ReplicaContext node, Duration departed) {
        this.node = node;
        this.departed = departed;
        this.reports = node.reports();
    }

    /// On the leader of the default log, begins to top up the partitions that have too few
    /// replicas, and to replace the replicas of nodes that have departed. It does not wait.
    void look(CatalogueState all) {
        if (node.editor().cluster().leadership().isSelf()
                && !changed(all, this::due).equals(all)
                && isBusy.compareAndSet(false, true)) {
            Thread.ofVirtual().name("log-reassign").start(this::reassign);
        }
    }

    private LogState due(Placement placement, LogState partition) {
        Predicate<String> hasDeparted =
                name -> reports.node(name).isEmpty() && reports.isSilentFor(name, departed);
        LogState vacated = placement.vacated(partition, hasDeparted);
        return vacated.equals(partition) || !reports.replicas(partition).hasLeader()
                ? placement.toppedUp(partition)
                : vacated;
    }

    private void reassign() {
        try {
            var _ = reports.askAll(); // a node may have begun to stop
            var _ = edit(this::due, Deadline.never());
        } catch (CommitLogException failure) {
            logger.debug("the replicas were not reassigned", failure);
        } finally {
            isBusy.set(false);
        }
    }

    private CatalogueState edit(
            BiFunction<Placement, LogState, LogState> change, Deadline deadline) {
        return node.editor().editTopic("replicas", all -> changed(all, change), deadline);
    }

    // Each choice sees the choices before it.
    private CatalogueState changed(
            CatalogueState all, BiFunction<Placement, LogState, LogState> change) {
        CatalogueState after = all;
        for (LogState partition : all.getLogsMap().values()) {
            LogState next = change.apply(node.placement(after), partition);
            if (!next.equals(partition)) {
                after = after.toBuilder().putLogs(partition.getName(), next).build();
            }
        }
        return after;
    }

    /// Gives up replicas of this node, which is stopping, if it will be removed from the voters of
    /// the default log. Waits some seconds at most; a move that has begun continues without this
    /// node.
    ///
    /// @param isForGood whether it gives up all, and not only those that a partition's majority
    ///   needs
    void leave(boolean isForGood) {
        if (!node.catalogue().isInUse()
                || (!isForGood && reports.nodes().size() <= Assignments.REPLICATION_FACTOR)) {
            return;
        }
        Deadline deadline = Deadline.after(LEAVE);
        var _ = reports.askAll();
        Predicate<String> isGone =
                name -> name.equals(node.name()) || (isForGood && reports.node(name).isEmpty());
        BiFunction<Placement, LogState, LogState> change =
                (placement, partition) ->
                        isForGood || needsThisNode(partition)
                                ? placement.vacated(partition, isGone)
                                : partition;
        CatalogueState all = node.catalogue().state();
        if (changed(all, change).equals(all)) {
            return;
        }
        try {
            var _ = edit(change, deadline);
            if (!deadline.poll(POLL_PERIOD, () -> leaving().isEmpty())) {
                logger.warn(
                        "this node stops before it has handed over its replicas of {}; if a"
                                + " partition is left without a leader, start the node again until"
                                + " ./proglog log list shows no replica that leaves",
                        leaving());
            }
        } catch (CommitLogException failure) {
            logger.warn("this node keeps its replicas: {}", failure.getMessage());
        }
    }

    private boolean needsThisNode(LogState partition) {
        long others =
                reports.replicas(partition).inSync().stream()
                        .filter(name -> !name.equals(node.name()))
                        .count();
        return 2 * others <= partition.getCopiesList().stream().filter(Assignments::votes).count();
    }

    private List<String> leaving() {
        return node.catalogue().state().getLogsMap().values().stream()
                .filter(partition ->
                        Assignments.on(partition, node.name())
                                .filter(CopyState::getIsLeaving)
                                .isPresent())
                .map(LogState::getName)
                .toList();
    }
}
