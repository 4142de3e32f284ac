package proglog.topics.decisions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.PartitionIds;
import proglog.topics.catalogue.SharedIds;
import proglog.topics.decisions.Step.Chore;
import proglog.topics.decisions.Step.Lane;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeReport;

/// The decisions of one node: each [NodeEvent] changes its state, and gives the [NodeAction]s that
/// follow. An event costs time only for the replicas that it concerns, and an exception stops only
/// the replica that has caused it. Not thread-safe.
public final class NodeCore {

    private static final Duration RECOVERY_STALL = Duration.ofSeconds(20);
    private static final int FEW = 4;

    /// The status of the whole node.
    ///
    /// @param isCurrent whether its catalogue has been current at some time since its start
    /// @param isOpening whether many replicas wait to be opened or for a leader
    /// @param hasHandedOver whether it stops, and has tried to transfer each leadership
    /// @param polledAt for each node, the time of the last poll of its report that the core has
    ///   handled
    public record Status(
            boolean isCurrent,
            boolean isOpening,
            boolean hasHandedOver,
            Map<String, Long> polledAt) {}

    private final NodeView view;
    private final Lanes lanes;
    private final Agenda agenda;
    private final NodeContext node;
    private final Chores chores;
    private final SortedMap<Long, Lifecycle> replicas = new TreeMap<>();
    private boolean areAllDirty; // after an exception, by which they may have missed a change
    private long periodNanos; // when the next period begins
    private int leaderless; // after the last event
    private int maxLeaderless; // since the candidates have last counted their turns
    private long recoveryNanos; // until then the node recovers

    /// @param replaceAfter how long a node that is not a voter may be silent before its replicas
    ///   are replaced; zero means forever
    public NodeCore(String self, Duration electionTimeout, Duration replaceAfter, int cpus) {
        this.view = new NodeView(self);
        this.lanes = new Lanes(cpus);
        this.agenda = new Agenda(lanes);
        this.node = new NodeContext(electionTimeout, view, lanes, agenda, new ArrayList<>());
        this.chores = new Chores(view, lanes, replaceAfter);
    }

    /// Takes `event`, and returns the actions that the driver must take.
    ///
    /// @param nanos since any earlier moment
    public List<NodeAction> handle(long nanos, NodeEvent event) {
        view.now = nanos;
        attempt(() -> dispatch(event));
        countLeaderless();
        lanes.begin(nanos, node::act);
        List<NodeAction> actions = List.copyOf(node.actions());
        node.actions().clear();
        return actions;
    }

    // Replicas may have missed the rest of the work, so the next period marks all of them dirty.
    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error bug) {
            node.act(new NodeAction.LogBug(bug));
            areAllDirty = true;
        }
    }

    private void dispatch(NodeEvent event) {
        switch (event) {
            case NodeEvent.Tick tick -> tick(tick);
            case NodeEvent.CatalogueChanged(var catalogue, var shared) ->
                    changed(catalogue, shared);
            case NodeEvent.Reported reported -> reported(reported);
            case NodeEvent.RaftChanged(long id) -> with(id, Lifecycle::markDirty);
            case NodeEvent.RaftFailed(long id, var why) ->
                    with(id, one -> one.takeOutOfService(why));
            case NodeEvent.ActionFailed(long id, var why) -> with(id, one -> one.actionFailed(why));
            case NodeEvent.Observed(long id, var raft) -> with(id, one -> one.observed(raft));
            case NodeEvent.Quiesced(long id, boolean isQuiescent, var alarm) ->
                    with(id, one -> one.quiesced(isQuiescent, alarm));
            case NodeEvent.Asked(long id, var urgency) ->
                    with(id, one -> one.raiseUrgency(urgency));
            case NodeEvent.Ended(var step, var result) -> ended(step, result);
            case NodeEvent.CpuProbed(boolean isLate) -> lanes.adaptFilesLimit(isLate);
            case NodeEvent.FilesPaused(boolean isPaused) -> lanes.pauseFiles(isPaused);
            case NodeEvent.DiskChanged(boolean isFull) -> {
                view.isDiskFull = isFull;
                markDirty(replicas.keySet());
            }
            case NodeEvent.Stopping _ -> {
                view.isStopping = true;
                each(replicas.keySet(), Lifecycle::handOver);
            }
        }
    }

    /// When the next tick is due at the latest.
    public long wakeNanos() {
        return Math.min(periodNanos, Math.min(agenda.nextNanos(), chores.nextNanos()));
    }

    public Status status() {
        return new Status(
                view.isCurrent,
                lanes.hasBacklog(Lane.FILES) || view.now < recoveryNanos,
                view.isStopping && agenda.handingOver().isEmpty(),
                view.polledAt);
    }

    Optional<ReplicaLife> life(long id) {
        return Optional.ofNullable(replicas.get(id)).map(Lifecycle::life);
    }

    private void tick(NodeEvent.Tick tick) {
        if (!tick.members().equals(view.members)) {
            view.members = tick.members();
            markDirty(replicas.keySet());
        }
        boolean isPeriod = view.now >= periodNanos;
        periodNanos = isPeriod ? view.after(Agenda.PERIOD) : periodNanos;
        if (isPeriod && !tick.isIdle()) {
            node.act(new NodeAction.PollReports());
        }
        if (agenda.takeAnnouncement()) {
            node.act(new NodeAction.Announce());
        }
        if (isPeriod && areAllDirty) {
            areAllDirty = false;
            attempt(this::markAllDirty);
        }
        attempt(() -> chores.tick(tick, isPeriod));
        each(agenda.takeExpiredAlarms(view.now), Lifecycle::onAlarm);
        each(agenda.takeBatch(view.now), Lifecycle::poll);
    }

    private void markAllDirty() {
        changed(view.catalogue, view.shared);
        view.idsHere().forEach(this::register);
        markDirty(replicas.keySet());
    }

    // The node recovers while many replicas lack a leader, unless their number stalls. With fewer
    // of them, the candidates' turns come before their alarms.
    private void countLeaderless() {
        int count = agenda.leaderlessCount();
        if (count != leaderless) {
            recoveryNanos = count > FEW ? view.after(RECOVERY_STALL) : 0;
            leaderless = count;
            maxLeaderless = Math.max(maxLeaderless, count);
            if (count <= maxLeaderless / 2) {
                maxLeaderless = count;
                markDirty(agenda.waitingCandidates());
            }
        }
    }

    // After a start the node replays old commands. Acting on those would delete files.
    private void changed(CatalogueState catalogue, SharedIds shared) {
        boolean concernsAll =
                catalogue.getFormat() != view.catalogue.getFormat()
                        || !AgeClock.of(catalogue).equals(AgeClock.of(view.catalogue))
                        || !shared.equals(view.shared);
        view.catalogue = catalogue;
        view.shared = shared;
        chores.changed();
        if (view.isCurrent) {
            for (long id : view.index()) {
                // A deleted partition may have left files that were set aside.
                if (view.partition(id).map(view::isHere).orElse(true)) {
                    register(id);
                }
                with(id, Lifecycle::markDirty);
            }
            markDirty(concernsAll ? replicas.keySet() : List.of());
        }
    }

    // A caught-up follower counts as in sync as of the last poll of its leader's report. So that
    // time, in `polledAt`, advances only after the follower has checked the report for new records.
    private void reported(NodeEvent.Reported event) {
        Optional<NodeReport> before = view.report(event.node());
        Optional<NodeReport> now = event.report();
        view.reports.compute(event.node(), (_, _) -> now.orElse(null));
        if (!before.map(NodeCore::condition).equals(now.map(NodeCore::condition))) {
            markDirty(replicas.keySet());
        } else if (now.isPresent()) {
            if (before.orElseThrow().getIsOpening() && !now.get().getIsOpening()) {
                markDirty(agenda.interimLeaders());
            }
            // An open replica learns nothing from its own report, except its place among the
            // candidates.
            markDirty(
                    event.groups().stream()
                            .map(Assignments::id)
                            .filter(id -> !event.node().equals(view.self) || isLeaderless(id))
                            .sorted()
                            .toList());
        }
        if (now.isPresent()) {
            view.lastHeard.put(event.node(), view.now);
            Map<String, Long> polledAt = new HashMap<>(view.polledAt);
            polledAt.merge(event.node(), event.polledNanos(), Math::max);
            view.polledAt = polledAt;
        }
    }

    private boolean isLeaderless(long id) {
        return agenda.waitingCandidates().contains(id)
                || !(life(id).orElse(null) instanceof ReplicaLife.Opened);
    }

    private static List<?> condition(NodeReport report) {
        return List.of(report.getEpoch(), report.getFormat(), report.getIsStopping());
    }

    private void ended(Step step, Step.Result result) {
        lanes.end(step, view.now);
        if (step.lane() != Lane.CHORES) {
            with(step.id(), replica -> replica.ended(step, result));
            return;
        }
        chores.ended(step, result);
        if (step.work() == Chore.LOAD && result instanceof Step.Done) {
            view.isCurrent = true;
            changed(view.catalogue, view.shared);
        } else if (result instanceof Step.Listed(var ids)) {
            // These partitions were deleted or moved while the node was down.
            for (long id : new TreeSet<>(ids)) {
                if (PartitionIds.isOwn(view.catalogue, PartitionIds.origin(id)) && register(id)) {
                    with(id, Lifecycle::markDirty);
                }
            }
        }
    }

    // Returns whether the replica is new to the core.
    private boolean register(long id) {
        return !replicas.containsKey(id) && replicas.put(id, new Lifecycle(id, node)) == null;
    }

    private void markDirty(Collection<Long> ids) {
        each(ids, Lifecycle::markDirty);
    }

    private void each(Collection<Long> ids, Consumer<Lifecycle> change) {
        List.copyOf(ids).forEach(id -> with(id, change));
    }

    private void with(long id, Consumer<Lifecycle> change) {
        Lifecycle replica = replicas.get(id);
        if (replica != null) {
            try {
                change.accept(replica);
            } catch (RuntimeException | Error bug) { // its state is unknown, unlike the others'
                node.act(new NodeAction.LogBug(bug));
                replica.takeOutOfService("a decision about it has failed: " + bug);
            }
            if (replica.life() instanceof ReplicaLife.Deleted) {
                replicas.remove(id);
                agenda.remove(id);
            }
        }
    }
}
