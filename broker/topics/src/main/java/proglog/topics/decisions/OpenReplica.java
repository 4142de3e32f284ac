package proglog.topics.decisions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.PartitionLeader;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.decisions.Step.Lane;
import proglog.topics.decisions.Step.Work;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaReport;

/// Decides for the Raft group of an open replica. A leader makes the voters match the catalogue,
/// returns the leadership to the preferred leader, and steps down when most of the voters' nodes
/// are down. A follower starts an election when the leader's node is down. Not thread-safe.
final class OpenReplica {

    private static final Duration BACKOFF = Duration.ofSeconds(1);
    private static final Duration ENTRY_PERIOD = Duration.ofSeconds(1);
    private static final Duration STEADY = Duration.ofSeconds(5); // before leadership returns
    private static final Duration QUORUM_PERIOD = Duration.ofMillis(250);
    private static final Duration FAILURE_WINDOW = Duration.ofSeconds(10);
    private static final int MAX_FAILURES = 5;
    private static final int FEW_ELECTIONS = 32;
    private static final long NEVER = Long.MAX_VALUE;

    /// A change of voters, and how far the replica that it adds has caught up.
    private record Attempt(Work change, long lastIndex) {}

    private final NodeContext node;
    private final NodeView view;
    private final long id;
    private final long ticket;
    private final long openedNanos;
    private final ElectionTurns turns = new ElectionTurns();
    private ReplicaSet replicas;
    private Optional<RaftView> seen = Optional.empty();
    private SyncMark sync = SyncMark.NEVER;
    private boolean isOrphaned = true; // it knows of no leader that is alive
    private boolean isWaitingCandidate;
    private boolean isQuiescent;
    private boolean hasBirthright; // see Birth
    private boolean isSettled;
    private boolean hasPassedBarrier; // however late
    private long candidacy = -1; // the term in which it has taken its turn
    private long steadyNanos = NEVER; // the preferred leader has been fit for long enough then
    private int failures; // of actions, in a row
    private long failureWindowNanos; // until then a failure adds to that count
    private Optional<Attempt> failed = Optional.empty(); // the last one, if it has failed
    private Optional<Attempt> stuck = Optional.empty(); // the same, if it equals the failure before
    // No step of each kind begins earlier.
    private long changeNanos;
    private long quorumNanos;
    private long entryNanos;

    OpenReplica(NodeContext node, PartitionEntry partition, long ticket, boolean hasBirthright) {
        this.node = node;
        this.view = node.view();
        this.id = partition.getId();
        this.ticket = ticket;
        this.hasBirthright = hasBirthright;
        this.openedNanos = view.now;
        this.replicas = view.replicas(partition);
    }

    /// Whether the replica may stay open, now that the catalogue says `now`.
    boolean matches(PartitionEntry now) {
        return now.getGeneration() == replicas.partition().getGeneration()
                && Assignments.on(now, view.self).orElseThrow().getTicket() == ticket;
    }

    /// Counts an action that has thrown, and returns whether to retry with another poll. A single
    /// poll may fail because retention or a snapshot has overtaken it.
    boolean mayRetry() {
        failures = view.now < failureWindowNanos ? failures + 1 : 1;
        failureWindowNanos = view.after(FAILURE_WINDOW);
        return failures < MAX_FAILURES;
    }

    boolean leads() {
        return seen.filter(raft -> raft.report().getLeads()).isPresent();
    }

    boolean isOrphaned() {
        return isOrphaned;
    }

    /// Whether the replica waits for its turn as a candidate.
    boolean isWaitingCandidate() {
        return isWaitingCandidate;
    }

    /// Returns whether the replica has got records since the last poll.
    boolean see(RaftView raft) {
        boolean hasGrown =
                seen.filter(last -> last.report().getNext() != raft.report().getNext()).isPresent();
        seen = Optional.of(raft);
        return hasGrown;
    }

    /// Offers the steps that are due by what it has just [seen][#see], and withdraws the others.
    /// Returns whether the replica may become quiescent.
    boolean decide(PartitionEntry partition, Urgency urgency) {
        RaftView raft = seen.orElseThrow();
        replicas = new ReplicaSet(partition, replicas.reports(), replicas.group());
        boolean leads = leads();
        long term = raft.report().getTerm();
        Optional<PartitionLeader> reported = replicas.leader().filter(one -> one.term() >= term);
        // A newly opened replica learns of the leader from a report, before the leader contacts it.
        isOrphaned =
                !leads
                        && raft.leader().filter(leader -> mayLead(leader, term)).isEmpty()
                        && reported.filter(one -> !one.name().equals(view.self)).isEmpty();
        isSettled = true;
        Optional<Work> campaign = campaign(raft.latestTerm(), urgency);
        Optional<VoterStep> change =
                leads ? VoterStep.next(replicas, raft.voters(), view::member) : Optional.empty();
        offer(Lane.ELECTIONS, handOver(leads).or(() -> leads ? checkQuorum() : campaign), urgency);
        offerChange(change, urgency);
        offer(Lane.BALANCE, returnLeadership(leads).filter(_ -> change.isEmpty()), urgency);
        offer(Lane.ENTRIES, leads ? proposeEntry() : Optional.empty(), urgency);
        offer(Lane.BARRIERS, catchUp(raft, reported), urgency);
        return isSettled
                && change.isEmpty()
                && !raft.hasWork()
                && new QuiescenceRule(replicas, view.self, report(raft).build()).isAllowed();
    }

    private void offer(Lane lane, Optional<Work> work, Urgency urgency) {
        isSettled &= work.isEmpty() && !node.lanes().runs(lane, id);
        work.ifPresentOrElse(
                step -> node.lanes().offer(lane, id, step, urgency),
                () -> node.lanes().cancel(lane, id));
    }

    // A move that has begun goes before an admission, which begins another. But a replica that does
    // not catch up takes ten seconds to fail. A few of those would keep the lane from all less
    // urgent steps for ever, so a change that is stuck queues up behind them.
    private void offerChange(Optional<VoterStep> change, Urgency urgency) {
        Optional<Work> work =
                change.filter(_ -> view.now >= changeNanos).flatMap(this::changeVoters);
        boolean isAdmission = change.orElse(null) instanceof VoterStep.Admit;
        Urgency own = urgency.atLeast(isAdmission ? Urgency.NONE : Urgency.BEGUN);
        offer(Lane.VOTERS, work, work.map(this::attempt).equals(stuck) ? Urgency.NONE : own);
    }

    // The steps of a long copy fail, too, because they do not wait for its end. It is not stuck.
    private Attempt attempt(Work change) {
        return change instanceof Step.ChangeVoters(_, VoterStep.Add(_, var added))
                ? new Attempt(change, replicas.report(added.name()).getLastIndex())
                : new Attempt(change, 0);
    }

    // A report of an earlier term is older than the election.
    private boolean mayLead(String leader, long term) {
        ReplicaReport its = replicas.report(leader);
        return its.getIsOpen() && (its.getLeads() || its.getTerm() < term);
    }

    private Optional<Work> campaign(long term, Urgency urgency) {
        turns.see(isNew(term) ? 0 : term, view.now);
        List<String> voters = isOrphaned ? Assignments.voters(replicas.partition()) : List.of();
        List<String> orphans =
                voters.stream()
                        .filter(one ->
                                one.equals(view.self) || replicas.report(one).getIsOrphaned())
                        .toList();
        isWaitingCandidate = false;
        if (!orphans.contains(view.self) || orphans.size() * 2 <= voters.size()) {
            turns.reset();
            candidacy = -1;
        } else if (candidacy != term && !node.lanes().runs(Lane.ELECTIONS, id)) {
            isWaitingCandidate = !takeTurn(voters, orphans, term, urgency);
            candidacy = isWaitingCandidate ? -1 : term;
        }
        boolean isBorn = hasBirthright && isNew(term);
        return candidacy != term
                ? Optional.empty()
                : Optional.of(isBorn ? new Step.LeadFirstTerm() : new Step.StartElection(term));
    }

    // Whether the replica has seen neither an election nor an entry.
    private boolean isNew(long term) {
        return term == Birth.firstTerm(replicas.partition())
                && seen.orElseThrow().report().getLastIndex() == 0;
    }

    // In a new partition, a replica that is still being opened keeps its turn. If another replica
    // took that turn, the partition would change its leader again a few seconds later.
    private boolean takeTurn(
            List<String> voters, List<String> orphans, long term, Urgency urgency) {
        List<String> candidates =
                voters.stream()
                        .filter(one ->
                                orphans.contains(one)
                                        || (isNew(term) && view.report(one).isPresent()))
                        .toList();
        // The first election waits a turn for such a replica, which would reject all calls.
        int skipped = candidates.size() > orphans.size() ? 1 : 0;
        int leaderless = node.agenda().leaderlessCount();
        long wait =
                turns.takeTurn(
                        skipped + replicas.longestFirst(candidates).indexOf(view.self),
                        urgency == Urgency.IN_USE
                                ? Math.min(leaderless, FEW_ELECTIONS)
                                : leaderless,
                        view.now);
        if (wait > 0 && wait < node.agenda().period(urgency).toNanos()) {
            node.agenda().setAlarm(id, view.now + wait);
        }
        return wait == 0;
    }

    // The followers of a leader that is cut off elect another by their reports, long before Raft's
    // own timer would depose it. Raft has the last word, since it may hear a node that sends no
    // reports; an awake leader sends a heartbeat within two election timeouts.
    private Optional<Work> checkQuorum() {
        Duration timeout = node.electionTimeout();
        return view.now >= quorumNanos
                        && replicas.isCutOff(view.self, other -> view.isSilentFor(other, timeout))
                ? Optional.of(new Step.CheckQuorum(timeout.multipliedBy(2)))
                : Optional.empty();
    }

    // A node that stops tries once for each partition, and one with a full disk keeps trying.
    private Optional<Work> handOver(boolean leads) {
        Set<Long> handingOver = node.agenda().handingOver();
        Optional<Work> work =
                leads && (view.isDiskFull || handingOver.contains(id))
                        ? transfer(replicas.successors(view.self))
                        : Optional.empty();
        // Raft names no leader as soon as a transfer begins, and the stop waits for its end.
        if (work.isEmpty() && !node.lanes().runs(Lane.ELECTIONS, id)) {
            node.agenda().setHandingOver(id, false);
        }
        isSettled &= work.isEmpty();
        return work.filter(_ -> view.now >= changeNanos || handingOver.contains(id));
    }

    private static Optional<Work> transfer(List<String> successors) {
        return successors.isEmpty() ? Optional.empty() : Optional.of(new Step.Transfer(successors));
    }

    private Optional<Work> changeVoters(VoterStep change) {
        return change.equals(new VoterStep.Remove(view.self))
                ? transfer(replicas.successors(view.self))
                : Optional.of(new Step.ChangeVoters(replicas.partition(), change));
    }

    private Optional<Work> returnLeadership(boolean leads) {
        String preferred = replicas.partition().getReplicas(0).getNode();
        boolean isInterim = leads && !preferred.equals(view.self);
        boolean mayReturn = isInterim && replicas.isPreferredLeaderSettled();
        node.agenda().setInterimLeader(id, isInterim && !mayReturn);
        steadyNanos = mayReturn ? Math.min(steadyNanos, view.after(STEADY)) : NEVER;
        isSettled &= !mayReturn;
        return view.now >= steadyNanos && replicas.successors(view.self).contains(preferred)
                ? transfer(List.of(preferred))
                : Optional.empty();
    }

    private Optional<Work> proposeEntry() {
        return view.now >= entryNanos && replicas.needEntry()
                ? Optional.of(new Step.ProposeEntry())
                : Optional.empty();
    }

    // On an overloaded node every barrier is late, and so is every poll. A replica that has passed
    // one barrier, however late, and has all that its leader reports, needs neither to be in sync.
    private Optional<Work> catchUp(RaftView raft, Optional<PartitionLeader> reported) {
        sync = sync.detached(view.polledAt);
        boolean isInSync = sync.isInSync(view.now, view.polledAt);
        if (reported.isPresent()) {
            String leader = reported.get().name();
            long end = replicas.report(leader).getNext();
            long polledNanos = view.polledAt.getOrDefault(leader, 0L);
            if (hasPassedBarrier && raft.committed() >= end) {
                sync = SyncMark.reaching(leader, end, polledNanos);
                return Optional.empty();
            } else if (isInSync) {
                sync = sync.following(raft.committed(), end, polledNanos);
            }
        }
        return raft.leader()
                .filter(_ -> !isInSync && !isOrphaned)
                .map(_ -> new Step.Barrier(view.now));
    }

    /// Returns whether `step` may have changed Raft, so that a poll is due.
    boolean ended(Step step, Step.Result result) {
        boolean isDone = result instanceof Step.Done;
        switch (step.work()) {
            case Step.Barrier(long began) when isDone && began >= openedNanos -> {
                sync = sync.afterBarrier(began, view.now);
                hasPassedBarrier = true;
            }
            case Step.Barrier _ -> {}
            case Step.StartElection _, Step.LeadFirstTerm _ -> {
                candidacy = -1;
                hasBirthright = false;
            }
            case Step.CheckQuorum _ -> quorumNanos = view.after(QUORUM_PERIOD);
            case Step.ProposeEntry _ -> entryNanos = view.after(ENTRY_PERIOD);
            default -> {
                changeNanos = isDone ? changeNanos : view.after(BACKOFF);
                steadyNanos = NEVER;
            }
        }
        if (step.lane() == Lane.VOTERS) {
            Optional<Attempt> last = isDone ? Optional.empty() : Optional.of(attempt(step.work()));
            stuck = last.equals(failed) ? last : Optional.empty();
            failed = last;
        }
        if (step.work() instanceof Step.Transfer) {
            node.agenda().setHandingOver(id, false);
        }
        return step.lane() != Lane.BARRIERS;
    }

    /// No poll follows until something changes.
    void quiesce() {
        isQuiescent = true;
        RaftView raft = seen.orElseThrow();
        sync = sync.tracking(raft.leader(), raft.report().getNext());
    }

    void wake() {
        isQuiescent = false;
    }

    boolean isQuiescent() {
        return isQuiescent;
    }

    /// Returns whether the leader's reports have kept the replica in sync, and do so no longer.
    boolean losesTrack() {
        boolean isLost =
                sync.trackedLeader()
                        .map(replicas::report)
                        .filter(its -> !its.getLeads() || its.getNext() > sync.target())
                        .isPresent();
        sync = isLost ? sync.detached(view.polledAt) : sync;
        return isLost;
    }

    private ReplicaReport.Builder report(RaftView raft) {
        return raft.report().toBuilder()
                .setIsOrphaned(isOrphaned)
                .setIsBehind(!sync.isInSync(view.now, view.polledAt));
    }

    /// Before the first poll, the replica does not count as open.
    ReplicaStatus status(Urgency ownUrgency) {
        ReplicaReport.Builder report = seen.map(this::report).orElseGet(ReplicaReport::newBuilder);
        report.setIsQuiescent(isQuiescent).setUrgency(ownUrgency.reported());
        boolean hasAllPeers = isQuiescent && replicas.missing() == 0;
        return new ReplicaStatus(replicas.group(), report.build(), sync, !isQuiescent, hasAllPeers);
    }
}
