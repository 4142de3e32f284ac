package proglog.named;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.BackgroundFailures;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.Leadership;
import proglog.consensus.jraft.JRaftGroups;
import proglog.named.v1.CopyReport;
import proglog.named.v1.CopyState;
import proglog.named.v1.CopyState.Phase;
import proglog.named.v1.LogState;

/// Manages the Raft group of an open replica. On the leader, the controller makes the voters match
/// the catalogue, and steps down when most of their nodes are down. On a follower, it starts an
/// election when the leader's node is down. The reconciler's thread calls [#look], and each step
/// runs in one of the [Lanes].
final class VoterController {

    private static final Logger logger = LoggerFactory.getLogger(VoterController.class);
    private static final Duration CHANGE = Duration.ofSeconds(30);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);
    private static final Duration STEADY =
            Duration.ofSeconds(5); // before a node gets leadership back
    private static final Duration ELECTION = Duration.ofSeconds(2);
    private static final Duration QUORUM_PERIOD = Duration.ofMillis(250);
    private static final int FEW_ELECTIONS = 32;
    private static final int MAX_LAG = 16; // entries, of a node that is to lead

    private final ReplicaContext node;
    private final NodeStatuses reports;
    private final Consensus<?> raft;
    private final ElectionTurns turns; // for the reconciler's thread
    private final CatchUp catchUp;

    private final Set<Lane> busy = ConcurrentHashMap.newKeySet(); // in which it has a step
    private volatile Deadline pause = Deadline.after(Duration.ZERO); // written by the step's thread
    private volatile boolean isOrphaned = true; // written by the reconciler's thread, as that below
    private volatile List<ClusterNode> voters = List.of(); // written by the reconciler's thread
    // For the reconciler's thread.
    private Optional<Deadline> steady = Optional.empty(); // the preferred leader is fit till then
    private Deadline nextQuorumCheck = Deadline.after(Duration.ZERO);
    private boolean isInLine;
    private boolean hasPlans;
    private long votersAtIndex = -1;

    VoterController(ReplicaContext node, Consensus<?> raft) {
        this.node = node;
        this.reports = node.reports();
        this.raft = raft;
        this.turns = new ElectionTurns(JRaftGroups.term(raft));
        this.catchUp =
                new CatchUp(
                        raft::barrier,
                        raft.commands().orElseThrow()::committedOffset,
                        System::nanoTime);
    }

    /// Whether this replica keeps up with its leader.
    CatchUp catchUp() {
        return catchUp;
    }

    /// Whether this replica knows of no leader that is alive.
    boolean isOrphaned() {
        return isOrphaned;
    }

    /// The Raft configuration, as it was when this replica last knew of no leader. Unlike Raft
    /// itself, this does not wait for a lock.
    List<ClusterNode> voters() {
        return voters;
    }

    /// Whether this replica waits for its turn as a candidate.
    boolean isInLine() {
        return isInLine;
    }

    /// Whether the last [#look] has found nothing to do, now or after a pause.
    boolean isSettled() {
        return busy.isEmpty() && !hasPlans;
    }

    /// No [#look] follows until something changes.
    void rest() {
        raft.leadership()
                .leader()
                .ifPresent(leader ->
                        catchUp.rest(since -> node.agenda().handledNanos(leader.name(), since)));
    }

    /// Begins the step that is due for `partition`, if there is one.
    ///
    /// @param leaderless how many of the node's partitions need a leader
    void look(LogState partition, long leaderless) {
        Leadership now = raft.leadership();
        isOrphaned =
                !now.isSelf()
                        && now.leader()
                                .filter(leader -> mayLead(partition, leader, now.term()))
                                .isEmpty()
                        && !isLedByAnother(partition, now.term());
        if (isOrphaned && votersAtIndex != JRaftGroups.lastIndex(raft)) {
            voters = raft.nodes();
            votersAtIndex = voters.isEmpty() ? -1 : JRaftGroups.lastIndex(raft);
        }
        boolean standsIn = now.isSelf() && !partition.getCopies(0).getNode().equals(node.name());
        boolean mayReturn = standsIn && reports.replicas(partition).isPreferredLeaderSettled();
        if (standsIn && !mayReturn) {
            node.agenda().addAfterRecovery(partition.getId());
        }
        steady =
                mayReturn ? steady.or(() -> Optional.of(Deadline.after(STEADY))) : Optional.empty();
        catchUp.look(
                () -> !isOrphaned && now.leader().isPresent() && raft.hasVote(node.config().self()),
                reports.leadersEnd(partition, now.term()));
        long term = JRaftGroups.term(raft); // above that of the last leader during an election
        turns.see(term, System.nanoTime());
        Optional<VoterStep> change = now.isSelf() ? voterChange(partition) : Optional.empty();
        hasPlans = change.isPresent() || mayReturn;
        if (now.isSelf()) {
            checkQuorum(partition);
        }
        if (isItsTurn(partition, term, leaderless)) {
            var _ = begin(node.lanes().elections(), partition, Urgency.NONE, () -> stand(term));
        } else if (change.isPresent() && pause.hasPassed()) {
            Urgency least = change.get() instanceof VoterStep.Admit ? Urgency.NONE : Urgency.BEGUN;
            var _ = begin(node.lanes().voters(), partition, least, () -> changeVoters(partition));
        } else if (busy.isEmpty()
                && change.isEmpty()
                && steady.filter(Deadline::hasPassed).isPresent()
                && !node.lanes().areRecovering()) {
            steady = Optional.empty();
            var _ =
                    begin(
                            node.lanes().balance(),
                            partition,
                            Urgency.NONE,
                            () -> returnLeadership(partition));
        }
    }

    // The followers of a leader that is cut off elect another by their reports, long before Raft's
    // own timer would depose it. Raft has the last word, since it may hear a node that sends no
    // reports; an awake leader sends a heartbeat within two election timeouts.
    private void checkQuorum(LogState partition) {
        Duration timeout = node.config().electionTimeout();
        if (nextQuorumCheck.hasPassed()
                && reports.replicas(partition)
                        .isCutOff(node.name(), other -> reports.isSilentFor(other, timeout))) {
            nextQuorumCheck = Deadline.after(QUORUM_PERIOD);
            var _ =
                    begin(
                            node.lanes().elections(),
                            partition,
                            Urgency.NONE,
                            () -> JRaftGroups.checkQuorum(raft, timeout.multipliedBy(2)));
        }
    }

    // The election keeps its place in the lane until it has ended.
    private void stand(long term) {
        CompletableFuture<Void> elected = new CompletableFuture<>();
        try (var _ =
                raft.listen(now -> {
                    if (now.term() > term && now.leader().isPresent()) {
                        elected.complete(null);
                    }
                })) {
            if (isOrphaned && JRaftGroups.term(raft) == term) {
                JRaftGroups.standForElection(raft, term);
                elected.completeOnTimeout(null, ELECTION.toMillis(), TimeUnit.MILLISECONDS).join();
            }
        }
    }

    private void returnLeadership(LogState partition) {
        String preferred = partition.getCopies(0).getNode();
        if (raft.leadership().isSelf()
                && !node.lanes().areRecovering()
                && successors(partition).contains(preferred)) {
            await(raft.transferLeadership(preferred));
        }
    }

    // A report of an earlier term is older than the election.
    private boolean mayLead(LogState partition, ClusterNode leader, long term) {
        return reports.open(partition, leader.name())
                .filter(replica -> replica.getLeads() || replica.getTerm() < term)
                .isPresent();
    }

    // A newly opened replica learns of the leader from a report, before the leader contacts it.
    private boolean isLedByAnother(LogState partition, long term) {
        return reports.leader(partition)
                .filter(leader -> !leader.name().equals(node.name()) && leader.term() >= term)
                .isPresent();
    }

    private boolean isItsTurn(LogState partition, long term, long leaderless) {
        isInLine = false;
        if (!isOrphaned) {
            turns.disagree();
            return false;
        }
        List<String> voters = Assignments.voters(partition);
        List<String> orphans =
                voters.stream()
                        .filter(name ->
                                name.equals(node.name())
                                        || reports.open(partition, name)
                                                .filter(CopyReport::getIsOrphaned)
                                                .isPresent())
                        .toList();
        if (!orphans.contains(node.name()) || orphans.size() * 2 <= voters.size()) {
            turns.disagree();
            return false;
        }
        if (busy.contains(node.lanes().elections())) {
            return false;
        }
        isInLine = true;
        // In a new partition, a replica that is still being opened keeps its turn. If another
        // replica took that turn, the partition would change its leader again a few seconds later.
        List<String> inLine =
                voters.stream()
                        .filter(name ->
                                orphans.contains(name)
                                        || (term == 0 && reports.of(name).isPresent()))
                        .toList();
        // The first election waits a turn for such a replica, which would reject all calls.
        int skipped = inLine.size() > orphans.size() ? 1 : 0;
        return turns.takeTurn(
                skipped + reports.replicas(partition).longestFirst(inLine).indexOf(node.name()),
                node.urgency(partition) == Urgency.IN_USE
                        ? Math.min(leaderless, FEW_ELECTIONS)
                        : leaderless,
                System.nanoTime());
    }

    // The catalogue may be behind that of the last leader.
    private void changeVoters(LogState seen) {
        if (!raft.leadership().isSelf()) { // deposed while the step waited in its lane
            return;
        }
        var _ = node.editor().current(Deadline.never());
        node.catalogue()
                .current(seen)
                .filter(partition -> partition.getGeneration() == seen.getGeneration())
                .ifPresent(partition ->
                        voterChange(partition).ifPresent(step -> take(step, partition)));
    }

    private Optional<VoterStep> voterChange(LogState partition) {
        return VoterStep.next(
                reports.replicas(partition),
                raft.nodes(),
                reports::node,
                name -> reports.isFit(partition, name));
    }

    private void take(VoterStep step, LogState partition) {
        switch (step) {
            case VoterStep.Admit(var replica, var place) -> admit(partition, replica, place);
            case VoterStep.Add(var replica, var place) -> add(partition, replica, place);
            case VoterStep.Remove(var name) -> remove(partition, name);
        }
    }

    // As in chapter 8's Rejoin, a deposed leader may not know of a voter, and removing a non-voter
    // fails while another change is pending. Raft identifies voters by address, so a lost node
    // whose address the replica has taken over must be removed, too.
    private void admit(LogState partition, CopyState replica, ClusterNode place) {
        await(raft.barrier());
        await(raft.removeVoter(replica.getNode()));
        Optional<ClusterNode> other =
                raft.nodes().stream()
                        .filter(voter ->
                                voter.name().equals(place.name())
                                        || voter.raftAddress().equals(place.raftAddress()))
                        .findAny();
        if (other.isPresent()) {
            await(raft.removeVoter(other.get().name())); // and the next step looks again
            return;
        }
        node.editor()
                .edit(partition, now -> Assignments.advanced(now, replica, Phase.PHASE_JOINING));
    }

    private void add(LogState partition, CopyState replica, ClusterNode place) {
        await(raft.addVoter(place));
        node.editor().edit(partition, now -> Assignments.advanced(now, replica, Phase.PHASE_VOTER));
        logger.info("{} is now a voter of partition '{}'", place.name(), partition.getName());
    }

    private void remove(LogState partition, String leaving) {
        if (leaving.equals(node.name())) {
            String successor =
                    successors(partition).stream()
                            .findFirst()
                            .orElseThrow(() ->
                                    new LogUnavailableException(
                                            "no replica can become the leader"));
            await(raft.transferLeadership(successor));
            return;
        }
        await(raft.removeVoter(leaving));
        node.editor().edit(partition, now -> Assignments.without(now, leaving));
        logger.info("{} no longer has a replica of partition '{}'", leaving, partition.getName());
    }

    // Appends wait during a transfer, so a successor must be able to take over at once.
    private List<String> successors(LogState partition) {
        List<String> others =
                partition.getCopiesList().stream()
                        .filter(replica -> Assignments.votes(replica) && !replica.getIsLeaving())
                        .map(CopyState::getNode)
                        .filter(name -> !name.equals(node.name()) && reports.isFit(partition, name))
                        .toList();
        return others.stream()
                .filter(name -> raft.stats().lag().getOrDefault(name, Long.MAX_VALUE) <= MAX_LAG)
                .toList();
    }

    /// Transfers leadership, if this replica is the leader and another replica can take over.
    CompletableFuture<Void> handOver(LogState partition) {
        if (!raft.leadership().isSelf()) {
            return CompletableFuture.completedFuture(null);
        }
        return begin(
                node.lanes().elections(),
                partition,
                Urgency.NONE,
                () ->
                        successors(partition).stream()
                                .findFirst()
                                .filter(_ -> raft.leadership().isSelf())
                                .ifPresent(successor -> await(raft.transferLeadership(successor))));
    }

    private static void await(CompletableFuture<Void> change) {
        Deadline.after(CHANGE).await(change);
    }

    private CompletableFuture<Void> begin(
            Lane lane, LogState partition, Urgency least, Runnable step) {
        return busy.add(lane)
                ? lane.add(
                        () -> node.urgency(partition).atLeast(least),
                        () -> run(lane, partition, step))
                : CompletableFuture.completedFuture(null);
    }

    private void run(Lane lane, LogState partition, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failure) {
            BackgroundFailures.report(Thread.currentThread().getName(), failure);
            pause = Deadline.after(AFTER_FAILURE);
            logger.info(
                    "partition '{}' is not changed yet, retrying: {}",
                    partition.getName(),
                    failure.getMessage());
        } finally {
            busy.remove(lane);
            node.agenda().add(partition.getId());
        }
    }
}
