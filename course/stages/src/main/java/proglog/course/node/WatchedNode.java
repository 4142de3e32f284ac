package proglog.course.node;

import com.google.protobuf.ByteString;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.StateMachine;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;
import proglog.v1.ConsumeRequest;
import proglog.v1.GetServersRequest;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;

/// The reader's node on a [FakeRaft] and on real ports, with a client for it. It turns a call that
/// fails or never ends into a story. For one thread at a time.
final class WatchedNode {

    /// The longest wait of a check.
    static final Duration LIMIT = Duration.ofSeconds(15);

    private static final long PRODUCER = 1L << 40;
    private static final int MANY = 300; // more calls than a small pool has threads

    private final FakeCluster cluster;
    private final RunningNode.Starter starter;
    private final ChannelCredentials credentials;
    private final ClusterNode self;
    private final Path folder;
    @Nullable Exception raftFailure; // which the start of its Raft throws
    volatile boolean hasFounded;
    Duration grace = Duration.ofMillis(10); // of later starts
    private @Nullable RunningNode node;
    private @Nullable ManagedChannel channel;
    private volatile @Nullable FakeRaft raft;
    private volatile @Nullable ConsensusConfig raftConfig;

    WatchedNode(
            FakeCluster cluster,
            RunningNode.Starter starter,
            ChannelCredentials credentials,
            ClusterNode self,
            Path folder) {
        this.credentials = credentials;
        this.cluster = cluster;
        this.starter = starter;
        this.self = self;
        this.folder = folder;
    }

    ClusterNode self() {
        return self;
    }

    String name() {
        return self.name();
    }

    Path folder() {
        return folder;
    }

    InetSocketAddress rpcSocket() {
        return new InetSocketAddress(Layout.HOST, Layout.port(self.rpcAddress()));
    }

    InetSocketAddress gossipSocket() {
        return new InetSocketAddress(Layout.HOST, Layout.port(self.raftAddress()));
    }

    /// Starts the node: as the founder if it has no seeds.
    void start(WatchedNode... seeds) throws IOException {
        start(seeds.length == 0, seeds);
    }

    void start(boolean isFounder, WatchedNode... seeds) throws IOException {
        cluster.step(self.name() + (isFounder ? " starts as the founder" : " starts, to join"));
        List<InetSocketAddress> others =
                List.of(seeds).stream().map(WatchedNode::gossipSocket).toList();
        int gossipPort = gossipSocket().getPort();
        node =
                starter.start(
                        new NodeConfig(
                                self, folder, isFounder, gossipPort, others, grace, this::engine));
        cluster.require(
                raft != null,
                "The node has started without Raft.",
                "Start Raft with config.engine().start(…).");
        raft().beforeAwaitingALeader = () -> {};
    }

    private Consensus<Long> engine(ConsensusConfig config, StateMachine<Long> machine)
            throws IOException {
        raftConfig = config;
        if (raftFailure == null && !hasFounded && !config.founders().isEmpty()) {
            hasFounded = true;
            config.founders().forEach(cluster::addVoter);
        }
        raft = cluster.start(config.self(), machine);
        Thread starting = Thread.currentThread();
        raft().beforeAwaitingALeader =
                () ->
                        cluster.require(
                                !Thread.currentThread().equals(starting),
                                "The start waits for a leader.",
                                "There may be none until other nodes have started. Return when the"
                                        + " server listens.");
        if (raftFailure != null) {
            raft().close();
            if (raftFailure instanceof IOException unreadable) {
                throw unreadable;
            }
            throw (RuntimeException) raftFailure;
        }
        return raft();
    }

    RunningNode node() {
        return Objects.requireNonNull(node);
    }

    FakeRaft raft() {
        return Objects.requireNonNull(raft);
    }

    boolean hasRaft() {
        return raft != null;
    }

    /// Whether the node has started a Raft and not closed it.
    boolean runsRaft() {
        return raft != null && !raft().isClosed();
    }

    ConsensusConfig raftConfig() {
        return Objects.requireNonNull(raftConfig);
    }

    ManagedChannel channel() {
        if (channel == null) {
            channel = Grpc.newChannelBuilder(self.rpcAddress(), credentials).build();
        }
        return channel;
    }

    /// An append by one producer, always the same.
    static ProduceRequest request(long sequence, String value) {
        return ProduceRequest.newBuilder()
                .setProducerId(PRODUCER)
                .setSequence(sequence)
                .addValues(ByteString.copyFromUtf8(value))
                .build();
    }

    long produce(long sequence, String value, String advice) {
        cluster.step("a client appends '%s' with sequence %s".formatted(value, sequence));
        return call(advice, stub -> stub.produce(request(sequence, value))).getOffset();
    }

    /// Returns when the node has accepted all earlier calls, which arrive in order.
    int countServers(String advice) {
        var request = GetServersRequest.getDefaultInstance();
        return call(advice, stub -> stub.getServers(request)).getServersCount();
    }

    /// Asks for the servers while an append of each of many producers waits.
    void serveAmongManyAppends() {
        countServers("Is stage node green?"); // opens the connection
        var _ = raft().holdMajority();
        cluster.step(MANY + " clients append, and no majority responds yet");
        for (int i = 0; i < MANY; i++) {
            var append = request(1, "one").toBuilder().setProducerId(PRODUCER + i).build();
            var _ = LogGrpc.newFutureStub(channel()).produce(append);
        }
        cluster.step("another client asks for the servers");
        countServers(
                "An append holds its thread while it waits for Raft. Give the builder no executor"
                        + " with a limit; the default has none.");
    }

    /// Reads the record at `offset` from a stream. The result completes when the stream ends.
    Future<?> follow(long offset, String advice) {
        cluster.step("a consumer reads from a stream of %s, and waits for more".formatted(name()));
        var request = ConsumeRequest.newBuilder().setOffset(offset).build();
        var stream = call(advice, stub -> stub.consumeStream(request));
        call(advice, _ -> stream.next());
        return CompletableFuture.runAsync(
                () -> stream.forEachRemaining(_ -> {}), Thread::startVirtualThread);
    }

    String consume(long offset, String advice) {
        cluster.step("a client reads offset %s on %s".formatted(offset, self.name()));
        var request = ConsumeRequest.newBuilder().setOffset(offset).build();
        return call(advice, stub -> stub.consume(request)).getRecord().getValue().toStringUtf8();
    }

    <A> A call(String advice, Function<LogGrpc.LogBlockingStub, A> call) {
        try {
            return call.apply(LogGrpc.newBlockingStub(channel()).withDeadlineAfter(LIMIT));
        } catch (StatusRuntimeException failure) {
            String broken = "A call failed with " + failure.getMessage();
            throw failure.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED
                    ? cluster.stall(broken, advice)
                    : cluster.story(broken, advice, failure);
        }
    }

    /// Calls the node's `close` on another thread.
    Future<?> beginClose() {
        cluster.step(self.name() + " is told to stop");
        RunningNode stopping = node();
        FutureTask<Boolean> closing =
                new FutureTask<>(() -> {
                    stopping.close();
                    return true;
                });
        Thread.ofPlatform().daemon().name("close").start(closing);
        return closing;
    }

    /// Closes the node, which must succeed.
    void close(String advice) {
        await(beginClose(), "close", advice);
    }

    /// For a node that has stopped, or has failed to start.
    void requireLogOutlivedRaft() {
        if (raft != null && raft().thrownAtClose() != null) {
            throw cluster.story(
                    "Raft applied a last command while it closed, and found the log closed.",
                    "Close Raft before the log. A try with resources closes its last one first.",
                    raft().thrownAtClose());
        }
    }

    /// Waits for `work`, which must succeed.
    void await(Future<?> work, String name, String advice) {
        try {
            work.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failure) {
            throw cluster.story(
                    "%s has failed with %s".formatted(name, failure.getCause()),
                    advice,
                    failure.getCause());
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the check was interrupted", interrupt);
        } catch (TimeoutException _) {
            String broken = "%s has not ended after %s s.".formatted(name, LIMIT.toSeconds());
            throw cluster.stall(broken, advice);
        }
    }

    void disconnect() {
        if (channel != null) {
            channel.shutdownNow();
            channel = null;
        }
    }

    /// Begins to end whatever a check has left running.
    Optional<Future<?>> abandon() {
        disconnect();
        if (raft != null) {
            raft().release();
        }
        return runsRaft() && node != null ? Optional.of(beginClose()) : Optional.empty();
    }
}
