package proglog.named;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.Leadership;
import proglog.consensus.jraft.JRaftGroups;
import proglog.named.v1.CopyReport;
import proglog.named.v1.CopyState;
import proglog.named.v1.CopyState.Phase;
import proglog.named.v1.LogState;

/// Manages the Raft group of an open replica. On the leader, the controller makes the voters match
/// the catalogue. On a follower, it starts an election when the leader's node is down. The
/// reconciler's thread calls [#look], and each step runs on its own thread, one step at a time.
final class VoterController {

    private static final Logger logger = LoggerFactory.getLogger(VoterController.class);
    private static final Duration CHANGE = Duration.ofSeconds(30);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);
    private static final Duration STEADY =
            Duration.ofSeconds(5); // before a node gets leadership back
    private static final int MAX_LAG = 16; // entries, of a node that is to lead

    private final ReplicaContext node;
    private final NodeStatuses reports;
    private final Consensus<?> raft;
    private final ElectionTurns turns; // for the reconciler's thread
    private final CatchUp catchUp;
    private final AtomicBoolean isBusy = new AtomicBoolean();
    private volatile Deadline pause = Deadline.after(Duration.ZERO); // written by the step's thread
    private volatile boolean isOrphaned = true; // written by the reconciler's thread, as that below
    private Deadline steady =
            Deadline.after(STEADY); // the node that should lead has been fit till then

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

    /// Begins the step that is due for `log`, if there is one.
    ///
    /// @param leaderless how many of the node's logs need a leader
    void look(LogState log, long leaderless) {
        Leadership now = raft.leadership();
        isOrphaned =
                !now.isSelf()
                        && now.leader().filter(leader -> mayLead(log, leader, now.term())).isEmpty()
                        && !isLedByAnother(log, now.term());
        if (!now.isSelf() || !reports.replicas(log).isPreferredLeaderSettled()) {
            steady = Deadline.after(STEADY);
        }
        catchUp.look(
                () -> !isOrphaned && now.leader().isPresent() && raft.hasVote(node.config().self()),
                reports.leadersEnd(log, now.term()));
        long term = JRaftGroups.term(raft); // above that of the last leader during an election
        turns.see(term, System.nanoTime());
        if (isItsTurn(log, term, leaderless)) {
            begin(log, () -> JRaftGroups.standForElection(raft, term));
        } else if (now.isSelf() && pause.hasPassed() && !isBusy.get()) {
            if (voterChange(log).isPresent()) {
                begin(log, () -> changeVoters(log));
            } else if (steady.hasPassed()) {
                steady = Deadline.after(STEADY);
                successors(log).stream()
                        .filter(log.getCopies(0).getNode()::equals)
                        .findAny()
                        .ifPresent(best -> begin(log, () -> await(raft.transferLeadership(best))));
            }
        }
    }

    // A report of an earlier term is older than the election.
    private boolean mayLead(LogState log, ClusterNode leader, long term) {
        return reports.open(log, leader.name())
                .filter(copy -> copy.getLeads() || copy.getTerm() < term)
                .isPresent();
    }

    // A newly opened replica learns of the leader from a report, before the leader contacts it.
    private boolean isLedByAnother(LogState log, long term) {
        return reports.leader(log)
                .filter(leader -> !leader.name().equals(node.name()) && leader.term() >= term)
                .isPresent();
    }

    private boolean isItsTurn(LogState log, long term, long leaderless) {
        if (!isOrphaned) {
            turns.disagree();
            return false;
        }
        List<String> voters =
                log.getCopiesList().stream()
                        .filter(Assignments::votes)
                        .map(CopyState::getNode)
                        .toList();
        List<String> orphans =
                voters.stream()
                        .filter(name ->
                                name.equals(node.name())
                                        || reports.open(log, name)
                                                .filter(CopyReport::getIsOrphaned)
                                                .isPresent())
                        .toList();
        if (!orphans.contains(node.name()) || orphans.size() * 2 <= voters.size()) {
            turns.disagree();
            return false;
        }
        // In a new log, a replica that is still being opened keeps its turn. If another replica
        // took that turn, the log would change its leader again a few seconds later.
        List<String> inLine =
                voters.stream()
                        .filter(name ->
                                orphans.contains(name)
                                        || (term == 0 && reports.of(name).isPresent()))
                        .toList();
        return turns.takeTurn(
                reports.replicas(log).longestFirst(inLine).indexOf(node.name()),
                leaderless,
                System.nanoTime());
    }

    // The catalogue may be behind that of the last leader.
    private void changeVoters(LogState seen) {
        var _ = node.editor().current(Deadline.never());
        node.catalogue()
                .current(seen)
                .filter(log -> log.getGeneration() == seen.getGeneration())
                .ifPresent(log -> voterChange(log).ifPresent(step -> take(step, log)));
    }

    private Optional<VoterStep> voterChange(LogState log) {
        return VoterStep.next(
                reports.replicas(log),
                raft.nodes(),
                reports::node,
                name -> reports.isFit(log, name));
    }

    private void take(VoterStep step, LogState log) {
        switch (step) {
            case VoterStep.Admit(var replica, var place) -> admit(log, replica, place);
            case VoterStep.Add(var replica, var place) -> add(log, replica, place);
            case VoterStep.Remove(var name) -> remove(log, name);
        }
    }

    // As in chapter 8's Rejoin, a deposed leader may not know of a voter, and removing a non-voter
    // fails while another change is pending. Raft identifies voters by address, so a lost node
    // whose address the replica has taken over must be removed, too.
    private void admit(LogState log, CopyState copy, ClusterNode place) {
        await(raft.barrier());
        await(raft.removeVoter(copy.getNode()));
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
        node.editor().edit(log, now -> Assignments.advanced(now, copy, Phase.PHASE_JOINING));
    }

    private void add(LogState log, CopyState copy, ClusterNode place) {
        await(raft.addVoter(place));
        node.editor().edit(log, now -> Assignments.advanced(now, copy, Phase.PHASE_VOTER));
        logger.info("{} is now a voter of log '{}'", place.name(), log.getName());
    }

    private void remove(LogState log, String leaving) {
        if (leaving.equals(node.name())) {
            String successor =
                    successors(log).stream()
                            .findFirst()
                            .orElseThrow(() ->
                                    new IllegalStateException("no replica can become the leader"));
            await(raft.transferLeadership(successor));
            return;
        }
        await(raft.removeVoter(leaving));
        node.editor().edit(log, now -> Assignments.without(now, leaving));
        logger.info("{} no longer has a replica of log '{}'", leaving, log.getName());
    }

    // Appends wait during a transfer, so a successor must be able to take over at once.
    private List<String> successors(LogState log) {
        List<String> others =
                log.getCopiesList().stream()
                        .filter(copy -> Assignments.votes(copy) && !copy.getIsLeaving())
                        .map(CopyState::getNode)
                        .filter(name -> !name.equals(node.name()) && reports.isFit(log, name))
                        .toList();
        return others.stream()
                .filter(name -> raft.stats().lag().getOrDefault(name, Long.MAX_VALUE) <= MAX_LAG)
                .toList();
    }

    /// Transfers leadership, if this replica is the leader and another replica can take over.
    CompletableFuture<Void> handOver(LogState log) {
        return (raft.leadership().isSelf() ? successors(log) : List.<String>of())
                .stream()
                        .findFirst()
                        .map(raft::transferLeadership)
                        .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private static void await(CompletableFuture<Void> change) {
        Deadline.after(CHANGE).await(change);
    }

    private void begin(LogState log, Runnable step) {
        if (isBusy.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("log-controller").start(() -> run(log, step));
        }
    }

    private void run(LogState log, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failure) {
            pause = Deadline.after(AFTER_FAILURE);
            logger.info(
                    "log '{}' is not changed yet, retrying: {}",
                    log.getName(),
                    failure.getMessage());
        } finally {
            isBusy.set(false);
            node.wakeUp().run();
        }
    }
}
