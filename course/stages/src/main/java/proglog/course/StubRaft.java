package proglog.course;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.consensus.ClusterNode;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusStats;
import proglog.consensus.Leadership;
import proglog.consensus.NotLeaderException;
import proglog.consensus.StateMachine;
import proglog.consensus.engine.CurrentLeadership;
import proglog.consensus.engine.PendingRequests;

/// What the fakes of Raft share: all that a caller can observe of the engine `course`, whatever a
/// script decides. A fake says who leads and what is committed. This class rejects what the engine
/// rejects, ends pending calls as it does, and keeps off the caller's thread. The test
/// `RaftContract` holds the fakes and the engine to the same behaviour. For many threads.
public abstract class StubRaft implements Consensus<Long> {

    // Longer than the engine's, so that no held call times out on a busy machine.
    private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String name;
    private final PendingRequests pending = PendingRequests.start();
    private final CurrentLeadership listeners = new CurrentLeadership();
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    // One thread each, so a listener or a dependent action that blocks holds up all later ones.
    private final Executor news = oneThread("fake-raft");
    private final Executor results = oneThread("fake-results");
    private volatile Leadership leadership = listeners.now();
    private volatile List<ClusterNode> nodes = List.of();
    private volatile boolean isStopped;

    /// A node that knows no leader and no voters yet.
    protected StubRaft(String name) {
        this.name = name;
    }

    private static Executor oneThread(String name) {
        return new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofVirtual().name(name).factory());
    }

    /// What comes of a proposal that this node has accepted as the leader.
    protected abstract CompletableFuture<Long> replicate(Bytes command);

    /// What comes of a barrier while this node runs.
    protected abstract CompletableFuture<Void> confirm();

    @Override
    public final CompletableFuture<Long> propose(long term, Bytes command) {
        if (command.isEmpty() || command.byteAt(0) < 0) {
            throw new IllegalArgumentException(
                    "a command begins with a byte from 0 to 127: " + command);
        }
        Leadership now = leadership;
        if (!now.isSelf() || now.term() != term) {
            return CompletableFuture.failedFuture(notLeader());
        }
        return relay(
                pending.command(command.length(), LIMIT_NANOS),
                () -> elsewhere(() -> replicate(command)));
    }

    // The state machine has neither the caller's locks nor its context. What it throws here reaches
    // the caller, because a check would otherwise wait for the retries of a client.
    private static <T> T elsewhere(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, Thread::startVirtualThread)
                    .orTimeout(LIMIT_NANOS, TimeUnit.NANOSECONDS)
                    .join();
        } catch (CompletionException thrown) {
            if (thrown.getCause() instanceof Error error) {
                throw error;
            }
            throw thrown.getCause() instanceof RuntimeException own ? own : thrown;
        }
    }

    @Override
    public final CompletableFuture<Void> barrier() {
        return request(this::confirm);
    }

    /// A call that ends as `outcome` does, unless this node stops first.
    protected final CompletableFuture<Void> request(Supplier<CompletableFuture<Void>> outcome) {
        return relay(
                pending.future(LIMIT_NANOS, () -> new LogUnavailableException("timed out")),
                outcome);
    }

    private <T> CompletableFuture<T> relay(
            CompletableFuture<T> call, Supplier<CompletableFuture<T>> outcome) {
        if (!call.isDone()) {
            var _ =
                    outcome.get()
                            .handleAsync(
                                    (value, thrown) ->
                                            thrown == null
                                                    ? call.complete(value)
                                                    : call.completeExceptionally(unwrapped(thrown)),
                                    results);
        }
        return call;
    }

    private static Throwable unwrapped(Throwable thrown) {
        return thrown instanceof CompletionException
                ? Objects.requireNonNullElse(thrown.getCause(), thrown)
                : thrown;
    }

    /// Applies the cluster's command with this `number`. If the machine throws, this node stops.
    protected final long apply(StateMachine<Long> machine, int number, Bytes command) {
        try {
            return machine.apply(2L * number, command); // Raft's own entries leave gaps
        } catch (RuntimeException thrown) {
            fail(thrown.toString());
            throw thrown;
        }
    }

    /// This node learns who leads. The result completes when its listeners know it, too.
    protected final CompletableFuture<Void> learn(Leadership next) {
        boolean hasLost;
        CompletableFuture<Void> told;
        synchronized (listeners) {
            Leadership now =
                    isStopped ? new Leadership(leadership.term(), Optional.empty(), false) : next;
            hasLost = leadership.isSelf() && !leadership.equals(now);
            leadership = now;
            told = tell(() -> listeners.changeTo(now));
        }
        if (hasLost) {
            pending.leadershipLost();
        }
        return told;
    }

    /// This node learns of the latest voters, committed or not. The result completes when its
    /// listeners know them, too.
    protected final CompletableFuture<Void> learn(List<ClusterNode> voters) {
        nodes = voters;
        return tell(listeners::nodesChanged);
    }

    private CompletableFuture<Void> tell(Runnable change) {
        return CompletableFuture.runAsync(change, news)
                .orTimeout(LIMIT_NANOS, TimeUnit.NANOSECONDS);
    }

    protected final NotLeaderException notLeader() {
        return new NotLeaderException(name, leadership.leader());
    }

    @Override
    public Leadership leadership() {
        return leadership;
    }

    @Override
    public List<ClusterNode> nodes() {
        return nodes;
    }

    @Override
    public boolean hasVote(ClusterNode node) {
        return !failure.isDone() && nodes().contains(node);
    }

    @Override
    public final Registration listen(Consumer<Leadership> listener) {
        return listeners.listen(listener);
    }

    @Override
    public final Registration watchNodes(Runnable listener) {
        return listeners.watchNodes(listener);
    }

    @Override
    public ClusterNode awaitLeader(Duration timeout) {
        return leadership.leader().orElseGet(() -> listeners.await(timeout));
    }

    @Override
    public CompletableFuture<Void> addVoter(ClusterNode node) {
        return notScripted();
    }

    @Override
    public CompletableFuture<Void> removeVoter(String name) {
        return notScripted();
    }

    @Override
    public CompletableFuture<Void> transferLeadership(String name) {
        return notScripted();
    }

    private CompletableFuture<Void> notScripted() {
        return CompletableFuture.failedFuture(
                leadership.isSelf()
                        ? new LogUnavailableException(
                                "this check does not script this part of Raft")
                        : notLeader());
    }

    @Override
    public final CompletableFuture<Void> snapshot() {
        return request(() -> CompletableFuture.completedFuture(null));
    }

    /// Has the role and the term, and no indexes.
    @Override
    public final ConsensusStats stats() {
        Leadership now = leadership();
        var role = now.isSelf() ? ConsensusStats.Role.LEADER : ConsensusStats.Role.FOLLOWER;
        return new ConsensusStats(
                failure.isDone() ? ConsensusStats.Role.FAILED : role,
                now.term(),
                0,
                0,
                0,
                0,
                0,
                Map.of());
    }

    @Override
    public final Optional<CommandLog> commands() {
        return Optional.empty();
    }

    @Override
    public final CompletableFuture<String> failure() {
        return failure;
    }

    /// Stops this node permanently, as a broken disk does.
    public final void fail(String reason) {
        stop();
        failure.complete(reason);
    }

    @Override
    public void close() {
        stop();
    }

    private void stop() {
        isStopped = true;
        var _ = learn(leadership);
        pending.close();
    }
}
