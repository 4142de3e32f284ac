package proglog.topics.decisions;

import java.time.Duration;
import java.util.Optional;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.decisions.ReplicaLife.Broken;
import proglog.topics.decisions.ReplicaLife.Closed;
import proglog.topics.decisions.ReplicaLife.Corrupt;
import proglog.topics.decisions.ReplicaLife.Deleted;
import proglog.topics.decisions.ReplicaLife.Failed;
import proglog.topics.decisions.ReplicaLife.Inspected;
import proglog.topics.decisions.ReplicaLife.Opened;
import proglog.topics.decisions.ReplicaLife.Waiting;
import proglog.topics.decisions.Step.FileChange;
import proglog.topics.decisions.Step.Lane;
import proglog.topics.decisions.Step.Work;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaReport;

/// The state machine of this node's replica of one partition. Its states are in [ReplicaLife], and
/// it runs one step at a time. Not thread-safe.
final class Lifecycle {

    private static final Duration BACKOFF = Duration.ofSeconds(3);
    private static final Duration MAX_ALARM = Duration.ofHours(1); // clocks may be corrected

    private final long id;
    private final NodeContext node;
    private final NodeView view;
    private final Lanes lanes;
    private final Agenda agenda;
    private final Birth birth = new Birth();
    private ReplicaLife life = new Closed();
    private Optional<ReplicaStatus> published = Optional.empty();
    private Urgency ownUrgency = Urgency.NONE; // until the replica is quiescent
    private String problem = ""; // of the last failure, also while the step is retried
    private int problemGeneration; // a recovery begins without the problem that it is to end
    // These outlast a state.
    private boolean mustRepublish; // an action has failed, perhaps the one with `published`
    private boolean isInProgress; // a step has succeeded since the last failure
    private boolean wasOpen;
    private boolean wasShared;
    private boolean wakesAtAlarm; // from quiescence until a status is published without it

    Lifecycle(long id, NodeContext node) {
        this.id = id;
        this.node = node;
        this.view = node.view();
        this.lanes = node.lanes();
        this.agenda = node.agenda();
    }

    ReplicaLife life() {
        return life;
    }

    private Optional<OpenReplica> open() {
        return life instanceof Opened(var replica) ? Optional.of(replica) : Optional.empty();
    }

    private Optional<PartitionEntry> desired() {
        return view.partition(id).filter(view::isHere);
    }

    private Optional<ReplicaEntry> assignment() {
        return view.partition(id).flatMap(partition -> Assignments.on(partition, view.self));
    }

    /// Something has changed that may concern the replica. Queues a poll if the replica stays open,
    /// and its next step otherwise.
    void markDirty() {
        wasShared |= view.shared.wasEverShared(id);
        if (isRunning()) {
            publish();
        } else if (life instanceof Opened(var replica) && mayStayOpen(replica)) {
            lanes.cancel(Lane.FILES, id);
            agenda.markDirty(
                    id, urgency() == Urgency.IN_USE || (view.isStopping && !replica.isQuiescent()));
            if (replica.losesTrack()) {
                publish();
            }
        } else {
            Optional<Work> work = next();
            Lane lane = work.orElse(null) instanceof Step.StoreClaim ? Lane.CLAIMS : Lane.FILES;
            for (Lane other : NodeContext.REPLICA_LANES) {
                if (work.isEmpty() || other != lane) {
                    lanes.cancel(other, id);
                }
            }
            Urgency minimum = isInProgress ? Urgency.BEGUN : Urgency.NONE;
            work.ifPresent(step -> lanes.offer(lane, id, step, urgency().atLeast(minimum)));
            agenda.setHandingOver(id, false);
            publish();
        }
    }

    private boolean isRunning() {
        return lanes.runs(Lane.FILES, id) || lanes.runs(Lane.CLAIMS, id);
    }

    private boolean mayStayOpen(OpenReplica replica) {
        return desired().filter(replica::matches).isPresent() && !mustStayClosed();
    }

    // The leader changes no other voter while it waits for a withdrawn replica to catch up, and
    // gives up only on a node that does not respond. Without a leader, its vote may be needed.
    private boolean mustStayClosed() {
        return view.shared.isShared(id)
                || (assignment().filter(Assignments::isWithdrawn).isPresent() && isLedByAnother());
    }

    private boolean isLedByAnother() {
        return desired()
                .flatMap(partition -> view.replicas(partition).leader())
                .filter(leader -> !leader.name().equals(view.self))
                .isPresent();
    }

    private Optional<Work> next() {
        if (mustStayClosed() && (life instanceof Inspected || life instanceof Corrupt)) {
            life = new Closed(); // the files may change during a long wait
        }
        return switch (life) {
            case Opened _ -> Optional.of(new Step.Close());
            case Broken(long closeNanos) ->
                    view.now >= closeNanos ? Optional.of(new Step.Close()) : Optional.empty();
            case Closed _ -> inspect(true);
            case Waiting(var partition) -> inspect(!desired().equals(Optional.of(partition)));
            case Failed(long retryNanos) -> inspect(view.now >= retryNanos);
            case Inspected(var files) -> plan(files, Optional.empty());
            case Corrupt(var files, var corruption) -> plan(files, Optional.of(corruption));
            case Deleted _ -> Optional.empty();
        };
    }

    private Optional<Work> inspect(boolean isDue) {
        return isDue && !mustStayClosed()
                ? Optional.of(new Step.OnFiles(FileChange.NONE, view.partition(id), ""))
                : Optional.empty();
    }

    private Optional<Work> plan(FileView files, Optional<String> corruption) {
        FilePlan plan =
                new FilePlan(
                        files,
                        view.partition(id),
                        assignment(),
                        corruption,
                        wasShared,
                        wasOpen,
                        birth.isComplete(files));
        Optional<Work> work = plan.next();
        if (work.isEmpty()) {
            life = new Waiting(desired().orElseThrow());
            problem = "";
        }
        Optional<String> obstacle = work.flatMap(next -> plan.obstacle(next, this::isLedByAnother));
        obstacle.ifPresent(this::fail);
        return work.filter(_ -> obstacle.isEmpty());
    }

    private void fail(String reason) {
        if (!reason.equals(problem)) {
            node.act(new NodeAction.Warn(id, reason));
        }
        problem = reason;
        problemGeneration = view.partition(id).map(PartitionEntry::getGeneration).orElse(0);
        isInProgress = false;
        long retryNanos = view.after(BACKOFF);
        life = new Failed(retryNanos);
        agenda.setAlarm(id, retryNanos);
    }

    /// Closes the replica in whichever state it is, and starts over after a backoff. It does not
    /// call [#markDirty], so it also works after an exception there.
    void takeOutOfService(String reason) {
        if (!(life instanceof Broken)) {
            long closeNanos = life instanceof Failed ? view.after(BACKOFF) : view.now;
            fail(reason);
            life = new Broken(closeNanos);
            agenda.setAlarm(id, closeNanos);
        } else if (!agenda.hasAlarm(id)) {
            agenda.setAlarm(id, view.after(BACKOFF));
        }
    }

    /// The next poll retries whatever the action has left undone.
    void actionFailed(String reason) {
        mustRepublish = true;
        wakesAtAlarm = false;
        open().ifPresent(OpenReplica::wake);
        if (open().filter(OpenReplica::mayRetry).isPresent()) {
            agenda.setAlarm(id, view.after(Agenda.PERIOD));
        } else {
            takeOutOfService(reason);
        }
    }

    void ended(Step step, Step.Result result) {
        if (step.work() instanceof Step.Close) {
            closed(result);
        } else if (step.lane() == Lane.FILES || step.lane() == Lane.CLAIMS) {
            ReplicaLife before = life;
            isInProgress = true;
            boolean hasBirthright =
                    step.work() instanceof Step.Open opening && birth.takeRight(opening, view.self);
            switch (result) {
                case Step.Failed(String reason) -> fail(reason);
                case Step.Corrupt(var files, var corruption) ->
                        life = new Corrupt(files, corruption);
                case Step.Found(var files) -> life = found((Step.OnFiles) step.work(), files);
                case Step.Done _, Step.Listed _ -> done(step.work(), hasBirthright);
            }
            life = before instanceof Broken ? before : life; // it broke while the step ran
        } else if (life instanceof Opened(var replica) && !replica.ended(step, result)) {
            publish();
            return;
        }
        markDirty();
    }

    // After a failed step the replica may still be open, so no other step may touch its files.
    private void closed(Step.Result result) {
        if (result instanceof Step.Failed(String reason)) {
            fail(reason);
            takeOutOfService(reason);
        } else if (life instanceof Broken) {
            fail(problem);
        } else {
            isInProgress = true;
            life = new Closed();
        }
    }

    // The catalogue may have changed during a removal.
    private ReplicaLife found(Step.OnFiles step, FileView files) {
        birth.see(step.change(), files);
        boolean isGone =
                switch (step.change()) {
                    case DELETE, SET_ASIDE_FORMER -> view.partition(id).isPresent();
                    default -> step.change() == FileChange.DELETE_ALL;
                };
        return isGone && desired().isEmpty() ? new Deleted() : new Inspected(files);
    }

    private void done(Work work, boolean hasBirthright) {
        if (work instanceof Step.Open(var partition, var replica, _)) {
            problem = life instanceof Broken ? problem : "";
            life = new Opened(new OpenReplica(node, partition, replica.getTicket(), hasBirthright));
            wasOpen = true;
        } else if (!(work instanceof Step.StoreClaim)) {
            life = new Closed();
        }
    }

    /// The node stops. A replica that is awake may have become the leader since its last poll.
    void handOver() {
        if (!isRunning() && open().filter(one -> !one.isQuiescent() || one.leads()).isPresent()) {
            agenda.setHandingOver(id, true);
            markDirty();
        }
    }

    void raiseUrgency(Urgency urgency) {
        if (ownUrgency.compareTo(urgency) < 0) {
            ownUrgency = urgency;
            markDirty();
        }
    }

    // How soon clients need the partition, as far as any of its replicas knows.
    private Urgency urgency() {
        return desired()
                .map(partition -> ownUrgency.among(view.replicas(partition)))
                .orElse(ownUrgency);
    }

    void onAlarm() {
        if (wakesAtAlarm) {
            node.act(new NodeAction.Wake(id));
        }
        markDirty();
    }

    /// Asks the driver for the Raft state of an open replica, which arrives in [#observed].
    void poll() {
        if (!isRunning() && open().filter(this::mayStayOpen).isPresent()) {
            agenda.setAlarm(id, view.after(agenda.period(urgency())));
            node.act(new NodeAction.Observe(desired().orElseThrow()));
        }
    }

    void observed(RaftView raft) {
        if (!(life instanceof Opened(var replica))) {
            return;
        }
        boolean hasGrown = replica.see(raft);
        if (!mayStayOpen(replica)) {
            markDirty();
            return;
        }
        ownUrgency = hasGrown ? Urgency.IN_USE : ownUrgency;
        Urgency urgency = urgency();
        if (replica.decide(desired().orElseThrow(), urgency) && !hasGrown) {
            node.act(new NodeAction.Quiesce(id, QuiescenceRule.idle(urgency)));
        } else {
            if (raft.report().getIsQuiescent()) {
                node.act(new NodeAction.Wake(id));
            }
            quiesced(false, Optional.empty());
        }
    }

    void quiesced(boolean isQuiescent, Optional<Duration> alarm) {
        // An early alarm wakes no replica, and only makes the driver read the clock.
        boolean isEarly = alarm.filter(left -> left.compareTo(MAX_ALARM) > 0).isPresent();
        wakesAtAlarm = isQuiescent && !isEarly;
        if (isQuiescent) {
            ownUrgency = Urgency.NONE;
            agenda.cancelAlarm(id);
            alarm.ifPresent(left -> agenda.setAlarm(id, view.after(isEarly ? MAX_ALARM : left)));
        }
        open().ifPresent(isQuiescent ? OpenReplica::quiesce : OpenReplica::wake);
        publish();
    }

    private void publish() {
        wakesAtAlarm &= life instanceof Opened;
        Optional<ReplicaStatus> now =
                open().map(replica -> replica.status(ownUrgency))
                        .or(() -> desired().map(this::whileClosed));
        boolean exists = !(life instanceof Deleted);
        agenda.update(
                id,
                open().map(replica -> !replica.isQuiescent()).orElse(exists),
                open().map(OpenReplica::isOrphaned).orElse(exists),
                open().filter(OpenReplica::isWaitingCandidate).isPresent());
        if (!now.equals(published) || mustRepublish) {
            if (ReplicaStatus.needsAnnouncement(published, now)) {
                agenda.requestAnnouncement(urgency() == Urgency.IN_USE);
            }
            published = now;
            mustRepublish = false;
            node.act(new NodeAction.Publish(id, now));
        }
    }

    private ReplicaStatus whileClosed(PartitionEntry partition) {
        boolean isLost =
                life instanceof Waiting && assignment().filter(Assignments::votes).isPresent();
        String current = partition.getGeneration() == problemGeneration ? problem : "";
        String why = isLost ? ReplicaSet.LOST_FILES : current;
        ReplicaReport.Builder report = ReplicaReport.newBuilder().setUrgency(ownUrgency.reported());
        report.setProblem(view.shared.problem(id).orElse(why));
        return new ReplicaStatus(
                Assignments.group(partition), report.build(), SyncMark.NEVER, true, false);
    }
}
