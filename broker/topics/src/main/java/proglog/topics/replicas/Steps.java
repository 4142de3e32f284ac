package proglog.topics.replicas;

import com.google.common.base.Strings;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.background.BackgroundFailures;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.jraft.JRaftGroups;
import proglog.storage.DurableFiles;
import proglog.topics.decisions.NodeEvent;
import proglog.topics.decisions.Step;
import proglog.topics.decisions.Step.Lane;
import proglog.topics.decisions.VoterStep;
import proglog.topics.v1.PartitionEntry;

/// Takes the [Step]s that the core has begun, and tells it of their ends. They run on platform
/// threads, because a hung disk would block a virtual thread's carrier. Thread-safe.
public final class Steps {

    private static final Logger logger = LoggerFactory.getLogger(Steps.class);
    private static final Duration CHANGE = Duration.ofSeconds(30);
    private static final Duration ELECTION = Duration.ofSeconds(2);
    private static final Duration LOAD = Duration.ofSeconds(2);
    private static final Duration CLOSE = Duration.ofSeconds(5);
    private static final Duration LATE = Duration.ofMillis(50);
    private static final int MAX_LAG = 16; // entries
    private static final Step.Result DONE = new Step.Done();

    private final ReplicaContext node;
    private final OpenReplicas open;
    private final FormatRaise raise;
    private final Registration registration;
    private final Reassignments reassignments;
    private final ExecutorService forFiles = threads(); // a stop waits for these
    private final ExecutorService forOthers = threads();

    Steps(
            ReplicaContext node,
            OpenReplicas open,
            FormatRaise raise,
            Registration registration,
            Reassignments reassignments) {
        this.node = node;
        this.open = open;
        this.raise = raise;
        this.registration = registration;
        this.reassignments = reassignments;
    }

    private static ExecutorService threads() {
        return new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                1,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                Thread.ofPlatform().daemon().name("log-close").factory(),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /// Does not wait, and throws if the step cannot begin. The step keeps its replica, even if
    /// another one is opened meanwhile.
    void begin(Step step) {
        Optional<Replica> replica = open.find(step.id());
        if (step.work() instanceof Step.Barrier) {
            var _ = barrier(raft(replica)).whenComplete((_, why) -> end(step, why));
        } else {
            (step.lane() == Lane.FILES ? forFiles : forOthers).execute(() -> run(step, replica));
        }
    }

    private void run(Step step, Optional<Replica> replica) {
        Thread.currentThread().setName(step.lane().thread);
        try {
            node.link().post(new NodeEvent.Ended(step, take(step, replica)));
        } catch (IOException | RuntimeException | Error failure) {
            end(step, failure);
        }
        if (step.work() instanceof Step.Open && node.link().ofNode().isOpening()) {
            // This thread queues up behind the node's requests, which run on virtual threads.
            Thread probe = Thread.ofVirtual().name(step.lane().thread).start(() -> {});
            Uninterruptibles.joinUninterruptibly(probe, LATE);
            node.link().post(new NodeEvent.CpuProbed(probe.isAlive()));
        }
    }

    private void end(Step step, @Nullable Throwable failure) {
        if (failure != null && !ReplicaFiles.isFault(failure) && !open.isClosed()) {
            BackgroundFailures.report(step.lane().thread, failure);
        }
        if (failure != null && step.work() instanceof Step.ChangeVoters(var partition, _)) {
            logger.info(
                    "partition '{}' is not changed yet, retrying: {}",
                    partition.getName(),
                    failure.getMessage());
        }
        Step.Result result = failure == null ? DONE : new Step.Failed(reason(failure));
        node.link().post(new NodeEvent.Ended(step, result));
    }

    /// `failure` as the problem of a replica, which must not be empty.
    static String reason(Throwable failure) {
        return Strings.isNullOrEmpty(failure.getMessage())
                ? failure.toString()
                : failure.getMessage();
    }

    private Step.Result take(Step step, Optional<Replica> replica) throws IOException {
        FileSteps files = new FileSteps(node, ReplicaFiles.of(node.data(), step.id()));
        switch (step.work()) {
            case Step.OnFiles change -> {
                return files.change(change);
            }
            case Step.Open opening -> {
                return files.open(opening, open);
            }
            case Step.Chore chore -> {
                return take(chore);
            }
            case Step.Seed(var partition) -> files.seed(partition);
            case Step.StoreClaim(var claim) ->
                    node.editor()
                            .claim(
                                    claim,
                                    node.link().ofNode().isOpening(),
                                    () -> ReplicaFiles.syncRoot(node.data()));
            case Step.Close _ -> open.close(step.id());
            case Step.StartElection(long term) -> startElection(raft(replica), term);
            case Step.LeadFirstTerm _ -> elect(raft(replica), 1, JRaftGroups::leadFirstTerm);
            case Step.CheckQuorum(var silence) -> JRaftGroups.checkQuorum(raft(replica), silence);
            case Step.Transfer(var successors) -> await(transfer(raft(replica), successors));
            case Step.ChangeVoters(var partition, var change) ->
                    change(raft(replica), partition, change);
            case Step.ProposeEntry _ -> require(replica).replicated().cleaning().proposeEntry();
            case Step.Barrier _ -> throw new IllegalStateException("a barrier needs no thread");
            case Step.Reassign(var lost) -> reassignments.replace(lost);
        }
        return DONE;
    }

    private Step.Result take(Step.Chore chore) throws IOException {
        switch (chore) {
            case LOAD -> {
                var _ = node.editor().current(Deadline.after(LOAD));
                raise.run();
                if (!node.isIdle()) {
                    node.reports().poll(); // the list of nodes is current, too
                }
            }
            case LIST_FILES -> {
                DurableFiles.createDirectories(ReplicaFiles.root(node.data()));
                return new Step.Listed(ReplicaFiles.ids(node.data()));
            }
            case FETCH_CATALOGUE -> node.editor().catchUp(node.reports());
            case REGISTER -> {
                if (raise.isDue()) { // another node has made the first change, in an earlier format
                    raise.run();
                }
                registration.register();
            }
        }
        return DONE;
    }

    private static Replica require(Optional<Replica> replica) {
        return replica.orElseThrow(() -> new LogUnavailableException("the replica is closed"));
    }

    private static Consensus<?> raft(Optional<Replica> replica) {
        return require(replica).replicated().engine();
    }

    private CompletableFuture<Void> barrier(Consensus<?> raft) {
        if (!raft.hasVote(node.config().self())) {
            throw new LogUnavailableException("the replica is no voter");
        }
        return raft.barrier();
    }

    /// Appends wait during a transfer, so a successor must be able to take over at once.
    public static CompletableFuture<Void> transfer(Consensus<?> raft, List<String> successors) {
        if (!raft.leadership().isSelf()) {
            return CompletableFuture.completedFuture(null);
        }
        Map<String, Long> lag = raft.stats().lag();
        return successors.stream()
                .filter(name -> lag.getOrDefault(name, Long.MAX_VALUE) <= MAX_LAG)
                .findFirst()
                .map(raft::transferLeadership)
                .orElseGet(() ->
                        CompletableFuture.failedFuture(
                                new LogUnavailableException("no replica can become the leader")));
    }

    private static void startElection(Consensus<?> raft, long term) {
        if (JRaftGroups.term(raft) == term) {
            elect(raft, term + 1, _ -> JRaftGroups.standForElection(raft, term));
        }
    }

    private static void elect(Consensus<?> raft, long term, Consumer<Consensus<?>> begin) {
        CompletableFuture<Void> elected = new CompletableFuture<>();
        try (var _ =
                raft.listen(now -> {
                    if (now.term() >= term && now.leader().isPresent()) {
                        elected.complete(null);
                    }
                })) {
            begin.accept(raft);
            elected.completeOnTimeout(null, ELECTION.toMillis(), TimeUnit.MILLISECONDS).join();
        }
    }

    private void change(Consensus<?> raft, PartitionEntry partition, VoterStep change) {
        String name = partition.getName();
        if (!raft.leadership().isSelf()
                || !partition.equals(
                        node.editor().current(Deadline.never()).getPartitionsMap().get(name))
                || !change.isDue(
                        node.reports().replicas(partition), raft.nodes(), node.reports()::node)) {
            return;
        }
        switch (change) {
            // As in chapter 8's Rejoin, a deposed leader may not know of a voter, and removing a
            // non-voter fails while another change is pending.
            case VoterStep.Admit admission -> {
                await(raft.barrier());
                await(raft.removeVoter(admission.node().name()));
                Optional<ClusterNode> former = admission.former(raft.nodes());
                if (former.isPresent()) {
                    await(raft.removeVoter(former.get().name())); // and the next step looks again
                } else {
                    node.editor().edit(partition, change::after);
                }
            }
            case VoterStep.Add(_, var place) -> {
                await(raft.addVoter(place));
                node.editor().edit(partition, change::after);
                logger.info("{} is now a voter of partition '{}'", place.name(), name);
            }
            case VoterStep.Remove(var leaving) -> {
                await(raft.removeVoter(leaving));
                node.editor().edit(partition, change::after);
                logger.info("{} no longer has a replica of partition '{}'", leaving, name);
            }
        }
    }

    private static void await(CompletableFuture<Void> change) {
        Deadline.after(CHANGE).await(change);
    }

    /// With a thread for each replica, the process would take many seconds to exit.
    void close() {
        for (int thread = 0; thread < Lane.FILES.limit; thread++) {
            forFiles.execute(open::close);
        }
        forOthers.shutdown();
        forFiles.shutdown();
        var _ = Uninterruptibles.awaitTerminationUninterruptibly(forFiles, CLOSE);
    }
}
