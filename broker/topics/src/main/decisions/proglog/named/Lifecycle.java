package proglog.named;

import java.time.Duration;
import java.util.Optional;
import proglog.named.ReplicaLife.Broken;
import proglog.named.ReplicaLife.Closed;
import proglog.named.ReplicaLife.Corrupt;
import proglog.named.ReplicaLife.Deleted;
import proglog.named.ReplicaLife.Failed;
import proglog.named.ReplicaLife.Inspected;
import proglog.named.ReplicaLife.Opened;
import proglog.named.ReplicaLife.Waiting;
import proglog.named.Step.FileChange;
import proglog.named.Step.Lane;
import proglog.named.Step.Work;
import proglog.named.v1.CopyReport;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;

/// Leads this node's replica of one partition through its [ReplicaLife], with one step at a time.
/// Not thread-safe.
final class Lifecycle {

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(3);
    private static final Duration LATEST_ALARM = Duration.ofHours(1); // clocks may be corrected

    private final long id;
    private final NodeContext node;
    private final NodeView view;
    private final Lanes lanes;
    private final Agenda agenda;
    private final Birth birth = new Birth();
    private ReplicaLife life = new Closed();
    private Optional<Standing> published = Optional.empty();
    private Urgency raised = Urgency.NONE; // until the replica rests
    private String problem = ""; // of the last failure, also while the step is retried
    private boolean mayBeUnpublished;
    private boolean hasBegun;
    private boolean wasOpen;
    private boolean wasShared;
    private boolean isResting;
    private boolean isAlarmEarly;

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

    private Optional<LogState> wanted() {
        return view.partition(id).filter(view::isHere);
    }

    private Optional<CopyState> own() {
        return view.partition(id).flatMap(partition -> Assignments.on(partition, view.self));
    }

    /// Something has changed that may concern the replica.
    void touch() {
        wasShared |= view.shared.wasEverShared(id);
        if (isRunning()) {
            publish();
        } else if (life instanceof Opened(var replica) && mayStayOpen(replica)) {
            lanes.cancel(Lane.FILES, id);
            agenda.add(id, urgency() == Urgency.IN_USE || (view.isStopping && !isResting));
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
            Urgency least = hasBegun ? Urgency.BEGUN : Urgency.NONE;
            work.ifPresent(step -> lanes.offer(lane, id, step, urgency().atLeast(least)));
            agenda.handingOver.remove(id);
            publish();
        }
    }

    private boolean isRunning() {
        return lanes.runs(Lane.FILES, id) || lanes.runs(Lane.CLAIMS, id);
    }

    private boolean mayStayOpen(OpenReplica replica) {
        return wanted().filter(replica::matches).isPresent() && !mustStayClosed();
    }

    // The leader changes no other voter while it waits for a withdrawn replica to catch up, and
    // gives up only on a node that does not respond. Without a leader, its vote may be needed.
    private boolean mustStayClosed() {
        return view.shared.isShared(id)
                || (own().filter(Assignments::isWithdrawn).isPresent() && isLedByAnother());
    }

    private boolean isLedByAnother() {
        return wanted().flatMap(partition -> view.replicas(partition).leader())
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
            case Waiting(var partition) -> inspect(!wanted().equals(Optional.of(partition)));
            case Failed(long retryNanos) -> inspect(view.now >= retryNanos);
            case Inspected(var files) -> plan(files, Optional.empty());
            case Corrupt(var files, var damage) -> plan(files, Optional.of(damage));
            case Deleted _ -> Optional.empty();
        };
    }

    private Optional<Work> inspect(boolean isDue) {
        return isDue && !mustStayClosed()
                ? Optional.of(new Step.OnFiles(FileChange.NONE, view.partition(id), ""))
                : Optional.empty();
    }

    private Optional<Work> plan(FileView files, Optional<String> damage) {
        FilePlan plan =
                new FilePlan(
                        files,
                        view.partition(id),
                        own(),
                        damage,
                        wasShared,
                        wasOpen,
                        birth.isComplete(files));
        Optional<Work> work = plan.next();
        if (work.isEmpty()) {
            life = new Waiting(wanted().orElseThrow());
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
        hasBegun = false;
        long retryNanos = view.after(AFTER_FAILURE);
        life = new Failed(retryNanos);
        agenda.alarm(id, retryNanos);
    }

    /// Closes the replica in whichever state it is, and begins anew after a pause. It does not
    /// [#touch] the replica, so it also works after an exception there.
    void breakDown(String reason) {
        if (!(life instanceof Broken)) {
            long closeNanos = life instanceof Failed ? view.after(AFTER_FAILURE) : view.now;
            fail(reason);
            life = new Broken(closeNanos);
            agenda.alarm(id, closeNanos);
        } else if (!agenda.hasAlarm(id)) {
            agenda.alarm(id, view.after(AFTER_FAILURE));
        }
    }

    /// The next look repeats whatever is still due of the action.
    void actionFailed(String reason) {
        mayBeUnpublished = true;
        isResting = false;
        if (open().filter(OpenReplica::mayRetry).isPresent()) {
            agenda.alarm(id, view.after(Agenda.PERIOD));
        } else {
            breakDown(reason);
        }
    }

    void ended(Step step, Step.Result result) {
        if (step.work() instanceof Step.Close) {
            closed(result);
        } else if (step.lane() == Lane.FILES || step.lane() == Lane.CLAIMS) {
            ReplicaLife before = life;
            hasBegun = true;
            boolean hasBirthright =
                    step.work() instanceof Step.Open opening && birth.takeRight(opening, view.self);
            switch (result) {
                case Step.Failed(String reason) -> fail(reason);
                case Step.Corrupt(var files, var damage) -> life = new Corrupt(files, damage);
                case Step.Found(var files) -> life = found((Step.OnFiles) step.work(), files);
                case Step.Done _, Step.Listed _ -> done(step.work(), hasBirthright);
            }
            life = before instanceof Broken ? before : life; // it broke while the step ran
        } else if (life instanceof Opened(var replica) && !replica.ended(step, result)) {
            publish();
            return;
        }
        touch();
    }

    // After a failed step the replica may still be open, so no other step may touch its files.
    private void closed(Step.Result result) {
        if (result instanceof Step.Failed(String reason)) {
            fail(reason);
            breakDown(reason);
        } else if (life instanceof Broken) {
            fail(problem);
        } else {
            hasBegun = true;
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
        return isGone && wanted().isEmpty() ? new Deleted() : new Inspected(files);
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

    /// The node stops. A replica that is awake may have become the leader since its last look.
    void handOver() {
        if (!isRunning() && open().filter(replica -> !isResting || replica.leads()).isPresent()) {
            agenda.handingOver.add(id);
            touch();
        }
    }

    void raise(Urgency urgency) {
        if (raised.compareTo(urgency) < 0) {
            raised = urgency;
            touch();
        }
    }

    // How soon clients need the partition, as far as any of its replicas knows.
    private Urgency urgency() {
        return wanted().map(partition -> raised.among(view.replicas(partition))).orElse(raised);
    }

    /// An early alarm of a resting replica only makes the driver read the clock.
    void alarm() {
        if (isResting && !isAlarmEarly) {
            node.act(new NodeAction.Wake(id));
        }
        touch();
    }

    /// It is the replica's turn in a pass.
    void look() {
        if (!isRunning() && open().filter(this::mayStayOpen).isPresent()) {
            agenda.alarm(id, view.after(agenda.period(urgency())));
            node.act(new NodeAction.Observe(wanted().orElseThrow()));
        }
    }

    void observed(RaftView raft) {
        if (!(life instanceof Opened(var replica))) {
            return;
        }
        boolean hasGrown = replica.see(raft);
        if (!mayStayOpen(replica)) {
            touch();
            return;
        }
        raised = hasGrown ? Urgency.IN_USE : raised;
        Urgency urgency = urgency();
        if (replica.decide(wanted().orElseThrow(), urgency) && !hasGrown) {
            node.act(new NodeAction.Quiesce(id, Rest.idle(urgency)));
        } else {
            if (raft.report().getIsQuiescent()) {
                node.act(new NodeAction.Wake(id));
            }
            quiesced(false, Optional.empty());
        }
    }

    void quiesced(boolean isQuiescent, Optional<Duration> alarm) {
        isResting = isQuiescent;
        if (isQuiescent) {
            raised = Urgency.NONE;
            isAlarmEarly = alarm.filter(left -> left.compareTo(LATEST_ALARM) > 0).isPresent();
            agenda.cancelAlarm(id);
            alarm.ifPresent(
                    left -> agenda.alarm(id, view.after(isAlarmEarly ? LATEST_ALARM : left)));
            open().ifPresent(OpenReplica::rest);
        }
        publish();
    }

    private void publish() {
        isResting &= life instanceof Opened;
        Optional<Standing> now =
                open().map(replica -> replica.standing(raised, isResting))
                        .or(() -> wanted().map(this::whileClosed));
        boolean exists = !(life instanceof Deleted);
        Agenda.put(agenda.awake, id, exists && !isResting);
        Agenda.put(agenda.leaderless, id, open().map(OpenReplica::isOrphaned).orElse(exists));
        Agenda.put(agenda.inLine, id, open().filter(OpenReplica::isInLine).isPresent());
        if (!now.equals(published) || mayBeUnpublished) {
            if (Standing.isNews(published, now)) {
                agenda.addNews(urgency() == Urgency.IN_USE);
            }
            published = now;
            mayBeUnpublished = false;
            node.act(new NodeAction.Publish(id, now));
        }
    }

    private Standing whileClosed(LogState partition) {
        boolean isLost = life instanceof Waiting && own().filter(Assignments::votes).isPresent();
        String why = isLost ? ReplicaSet.LOST_FILES : problem;
        CopyReport.Builder report = CopyReport.newBuilder().setUrgency(raised.reported());
        report.setProblem(view.shared.problem(id).orElse(why));
        return new Standing(
                Assignments.group(partition), report.build(), SyncMark.NEVER, true, false);
    }
}
