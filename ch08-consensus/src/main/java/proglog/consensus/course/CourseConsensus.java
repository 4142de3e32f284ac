package proglog.consensus.course;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.ConsensusStats;
import proglog.consensus.Engine;
import proglog.consensus.Leadership;
import proglog.consensus.NotLeaderException;
import proglog.consensus.PeerNetwork;
import proglog.consensus.StateMachine;
import proglog.consensus.engine.Watchdog;
import proglog.raft.Raft;
import proglog.raft.RaftCore;
import proglog.storage.SegmentedLogConfig;

/// [Consensus] by the course's own Raft, for learners. It does not lend its log. Thread-safe.
///
/// Every future ends within some ten seconds, but that of [#addVoter] only within an hour.
///
/// @param <R> what applying a command results in
public final class CourseConsensus<R> implements Consensus<R> {

    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long CATCH_UP_NANOS = TimeUnit.HOURS.toNanos(1);

    private final CourseNode<R> node;
    private final CallerDuties<R> duties;
    private final Watchdog watchdog;

    private CourseConsensus(CourseNode<R> node, Duration electionTimeout) {
        this.watchdog = new Watchdog(electionTimeout, new CourseGuard(this, node));
        this.node = node;
        this.duties = node.duties();
    }

    /// The engine of the node in `config`, in the cluster of `network`. Start it before that.
    ///
    /// It runs [Raft], unless the class path provides a [RaftCore.Factory], as `./learn cluster`
    /// does for a Raft that was written from an empty class.
    public static Engine engine(ConsensusConfig config, PeerNetwork network) {
        var provided = ServiceLoader.load(RaftCore.Factory.class).findFirst();
        return engine(config, network, provided.orElse(Raft::new));
    }

    /// The same with the Raft that `core` starts.
    public static Engine engine(
            ConsensusConfig config, PeerNetwork network, RaftCore.Factory core) {
        if (!config.retainAge().equals(SegmentedLogConfig.FOREVER)) {
            throw new IllegalArgumentException(
                    "the engine course has no time-based retention: use the engine jraft, or"
                            + " size-based retention");
        }
        return new Engine() {

            @Override
            public <R> Consensus<R> start(StateMachine<R> machine) throws IOException {
                var started =
                        new CourseConsensus<>(
                                CourseNode.start(sized(config), network, machine, core),
                                config.electionTimeout());
                started.watchdog.start();
                return started;
            }

            @Override
            public boolean keepsOrder() {
                return true;
            }

            @Override
            public boolean lendsLog() {
                return false;
            }

            @Override
            public SegmentedLogConfig copies() {
                return NodeStorage.files(sized(config))
                        .withRetention(config.retainBytes(), config.retainAge());
            }
        };
    }

    // Both logs lose whole segments, and Raft's only what a snapshot covers.
    private static ConsensusConfig sized(ConsensusConfig config) {
        long part = Math.max(64 * 1024, config.retainBytes() / 8);
        return config.withFiles(
                Math.min(config.segmentBytes(), part), Math.min(config.snapshotBytes(), 2 * part));
    }

    @Override
    public CompletableFuture<R> propose(long term, Bytes command) {
        if (command.isEmpty() || command.byteAt(0) < 0) {
            throw new IllegalArgumentException(
                    "a command must begin with a byte from 0 to 127: " + command);
        }
        Leadership now = leadership();
        if (!now.isSelf() || now.term() != term) {
            return CompletableFuture.failedFuture(notLeader());
        }
        Optional<String> obstacle = obstacle();
        if (obstacle.isPresent()) {
            return CompletableFuture.failedFuture(new LogUnavailableException(obstacle.get()));
        }
        CompletableFuture<R> result = duties.pending().command(command.length(), LIMIT_NANOS);
        if (!result.isDone()) {
            node.inputs().add(_ -> duties.commands().add(term, command, result));
        }
        return result;
    }

    private NotLeaderException notLeader() {
        return new NotLeaderException(node.self().name(), leadership().leader());
    }

    @Override
    public CompletableFuture<Void> barrier() {
        CompletableFuture<Void> read = within("no majority has confirmed the commit index");
        node.inputs().add(_ -> duties.reads().add(read));
        return read;
    }

    private CompletableFuture<Void> within(String late) {
        return duties.pending().future(LIMIT_NANOS, () -> new LogUnavailableException(late));
    }

    @Override
    public Leadership leadership() {
        return duties.leadership().now();
    }

    @Override
    public Registration listen(Consumer<Leadership> listener) {
        return duties.leadership().listen(listener);
    }

    @Override
    public Registration watchNodes(Runnable listener) {
        return duties.leadership().watchNodes(listener);
    }

    @Override
    public ClusterNode awaitLeader(Duration timeout) {
        return duties.leadership().await(timeout);
    }

    @Override
    public List<ClusterNode> nodes() {
        return duties.view().voters();
    }

    @Override
    public boolean hasVote(ClusterNode voter) {
        NodeView now = duties.view();
        return now.isSettled() && now.voters().contains(voter);
    }

    @Override
    public CompletableFuture<Void> addVoter(ClusterNode added) {
        return change(CATCH_UP_NANOS, (raft, done) -> duties.changes().add(raft, added, done));
    }

    @Override
    public CompletableFuture<Void> removeVoter(String name) {
        return change(LIMIT_NANOS, (raft, done) -> duties.changes().remove(raft, name, done));
    }

    @Override
    public CompletableFuture<Void> transferLeadership(String name) {
        return change(LIMIT_NANOS, (raft, done) -> duties.changes().transfer(raft, name, done));
    }

    private CompletableFuture<Void> change(
            long limitNanos, BiConsumer<RaftCore, CompletableFuture<Void>> step) {
        if (!leadership().isSelf()) {
            return CompletableFuture.failedFuture(notLeader());
        }
        CompletableFuture<Void> done =
                duties.pending()
                        .future(
                                limitNanos,
                                () -> new OutcomeUnknownException("the change timed out"));
        node.inputs().add(raft -> step.accept(raft, done));
        return done;
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        CompletableFuture<Void> done = within("the snapshot timed out");
        node.inputs().add(_ -> duties.snapshots().take(done));
        return done;
    }

    @Override
    public ConsensusStats stats() {
        return duties.view().stats();
    }

    @Override
    public CompletableFuture<String> failure() {
        return duties.failure();
    }

    @Override
    public Optional<String> obstacle() {
        return node.store().obstacle().or(watchdog::obstacle);
    }

    /// Empty: the state machine stores what it needs.
    @Override
    public Optional<CommandLog> commands() {
        return Optional.empty();
    }

    @Override
    public void close() {
        watchdog.close();
        node.close();
    }
}
