package proglog.consensus.jraft;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.StateMachine;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Bytes;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Leadership;
import proglog.consensus.PeerNetwork;
import proglog.consensus.engine.PendingRequests;
import proglog.consensus.engine.Watchdog;
import proglog.consensus.jraft.internals.CallbackPool;
import proglog.consensus.jraft.internals.LockedNode;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.rpc.CommitIndexNotifier;
import proglog.consensus.jraft.rpc.CommitMark;
import proglog.consensus.jraft.rpc.Conflicts;
import proglog.consensus.jraft.rpc.GroupResources;
import proglog.consensus.jraft.rpc.Isolation;
import proglog.consensus.jraft.rpc.JRaftOptions;
import proglog.consensus.jraft.rpc.PeerRpcClient;
import proglog.consensus.jraft.rpc.PeerRpcServer;
import proglog.consensus.jraft.rpc.VoterConnections;
import proglog.consensus.jraft.snapshots.SnapshotDirectory;
import proglog.consensus.jraft.snapshots.SnapshotLinks;
import proglog.consensus.jraft.threads.GroupThreads;
import proglog.consensus.jraft.threads.ProposalGate;
import proglog.consensus.jraft.threads.Quiescence;

/// A JRaft node with its log, its votes and its connections, which it closes in order. Thread-safe.
final class JRaftNode implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(JRaftNode.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration FAILED_STOP_TIMEOUT = Duration.ofSeconds(3);

    private final LockedNode node;
    private final JRaftOptions options;
    private final VoterConnections connections;
    private final RaftLog log;
    private final StableStore votes;
    private final CommitMark mark;
    private final Conflicts conflicts;
    private final SnapshotLinks snapshotLinks;
    private final PeerRpcServer server;
    private final GroupResources resources;
    private final boolean isShared;
    private final PendingRequests pending;
    private final ProposalGate.Line proposals;
    private final CommitIndexNotifier commitNotifier;
    private final NodeDirectory nodeDirectory;
    private final LeadershipTracker leadership;
    private final JRaftErrors errors;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final NodeFailure failure;
    private volatile boolean isStarted; // set once, by start
    private volatile Optional<Watchdog> watchdog = Optional.empty(); // the latest of guard
    private final List<Runnable> activities = new CopyOnWriteArrayList<>(); // what ends them

    /// See [NodeOpener].
    JRaftNode(
            LockedNode node,
            JRaftOptions options,
            PeerNetwork network,
            RaftLog log,
            StableStore votes,
            ConsensusConfig config)
            throws IOException {
        this.mark = CommitMark.open(config.directory(), log);
        this.node = node;
        this.options = options;
        this.resources = options.resources();
        this.isShared = resources.isShared();
        this.pending =
                PendingRequests.start(
                        resources.commandBytes(),
                        options.getRaftOptions().getDisruptorBufferSize());
        this.proposals = resources.gate().line();
        this.commitNotifier =
                new CommitIndexNotifier(
                        pending::isQuiet,
                        isShared
                                ? () -> calls().ifPresent(PeerRpcClient::sendCommitIndex)
                                : () -> ReadIndexRequests.sendCommitIndex(node),
                        resources.commitTimer());
        this.connections = new VoterConnections(network, node);
        this.log = log;
        log.retry().limitBy(resources.quota());
        this.votes = votes;
        this.snapshotLinks =
                new SnapshotLinks(
                        SnapshotDirectory.of(config.directory()).path(), this::cannotSend);
        this.failure = new NodeFailure(this, config.directory());
        this.conflicts = new Conflicts(log, mark, votes::getTerm, failure::conflict);
        options.isolation(new Isolation(this::isIsolated, this::obstacle));
        this.server = new PeerRpcServer(node, log, resources, this::rejection);
        this.nodeDirectory = new NodeDirectory(config.founders());
        this.leadership = new LeadershipTracker(nodeDirectory);
        this.errors = new JRaftErrors(config.self().name(), leadership);
        var _ = leadership.listen(_ -> quiescence().use());
        pending.onRequest(quiescence()::wake);
        var _ = failure().thenRun(quiescence()::wake);
    }

    /// Gives JRaft its storage, and takes calls from `network`, which it rejects until [#start].
    void serveOn(PeerNetwork network) {
        options.setServiceFactory(
                new JRaftStorageFactory(
                        log, votes, self().getEndpoint(), snapshotLinks, conflicts));
        server.serveOn(network);
    }

    void start(StateMachine applier) throws IOException {
        options.setFsm(applier);
        CallbackPool.register(node.getGroupId(), isShared);
        NodeManager.getInstance().addAddress(self().getEndpoint());
        try {
            init();
        } catch (IOException | RuntimeException e) {
            close();
            // JRaft hides the reason.
            if (log.failure().getNow(e) instanceof CommitLogException known) {
                throw known;
            }
            throw e;
        }
        isStarted = true;
        mark.follow(quiescence());
        quiescence().require(this::isSettled);
        beforeClosing(quiescence().onQuiescence(log.writer()::dropTail));
        var _ = log.failure().thenAccept(failure::fail);
        if (!isShared) { // the owner of shared groups calls all nodes anyway
            connections.start();
        }
        log.retry().onObstacle(this::yieldLeadership);
    }

    private void init() throws IOException {
        if (!node.init(options)) {
            throw new IOException(
                    "Raft does not start: "
                            + failure().getNow("see JRaft's messages in the server log"));
        }
    }

    /// Starts one of `guards` each time that the node wakes. The node obeys and closes it.
    void guard(Supplier<Watchdog> guards) {
        beforeClosing(
                quiescence()
                        .whileAwake(() -> {
                            Watchdog guard = guards.get();
                            watchdog = Optional.of(guard);
                            guard.start(GroupThreads.UPKEEP);
                            return guard::close;
                        }));
    }

    /// Runs `end` when the node is closed.
    void beforeClosing(Runnable end) {
        activities.add(end);
    }

    Quiescence quiescence() {
        return options.quiescence();
    }

    private boolean isSettled() {
        State state = node.getNodeState();
        return (state == State.STATE_LEADER || state == State.STATE_FOLLOWER)
                && leadership.current().leader().isPresent()
                && !isOver()
                && obstacle().isEmpty()
                && pending.isEmpty()
                && node.appliedIndex() == log.nextIndex() - 1;
    }

    /// Why this node cannot store entries now; empty if it can.
    Optional<String> obstacle() {
        return log.retry().obstacle().or(() -> watchdog.flatMap(Watchdog::obstacle));
    }

    /// Whether a call may block for a long time on the locks of JRaft's replicators.
    boolean isStuck() {
        return watchdog.flatMap(Watchdog::obstacle).isPresent();
    }

    // Until it has loaded its snapshot, the node may not know what is committed.
    private Optional<String> rejection(Message request) {
        return isStarted
                ? new WakeRule(quiescence(), leadership.current(), term())
                        .rejection(request)
                        .or(() -> options.isolation().rejection(request))
                        .or(() -> conflicts.rejection(request))
                : Optional.of("it is starting");
    }

    private boolean isIsolated() {
        return hasFailed() || watchdog.filter(Watchdog::isIsolated).isPresent();
    }

    /// Replicates `command`, if this node is the leader in `term`.
    <T> CompletableFuture<T> propose(long term, Bytes command) {
        Leadership now = leadership.current();
        if (!now.isSelf() || now.term() != term) {
            return CompletableFuture.failedFuture(errors.notLeader());
        }
        quiescence().use();
        Optional<String> obstacle = obstacle();
        if (obstacle.isPresent()) {
            return CompletableFuture.failedFuture(new LogUnavailableException(obstacle.get()));
        }
        long timeoutNanos = TimeUnit.SECONDS.toNanos(isShared ? 30 : 10); // Kafka waits for 30 s
        CompletableFuture<T> result = pending.command(command.length(), timeoutNanos);
        if (!result.isDone()) {
            Task task = new Task(command.asByteBuffer(), new Proposal<>(command, result, errors));
            task.setExpectedTerm(term);
            proposals.pass(() -> node.apply(task, result));
        }
        return result;
    }

    /// Replicates the names and addresses of `nodes`.
    CompletableFuture<Void> note(List<ClusterNode> nodes) {
        return propose(leadership.current().term(), NodeDirectory.note(nodes));
    }

    // A leader whose disk rejects writes cannot acknowledge anything, so it yields to another node.
    private void yieldLeadership() {
        if (leadership.current().isSelf() && node.voters().size() > 1) {
            Thread.ofVirtual()
                    .name("yield-leadership")
                    .start(() -> node.transferLeadershipTo(PeerId.ANY_PEER));
        }
    }

    // A follower waits for the snapshot, and another leader's snapshot may be intact.
    private void cannotSend(CorruptLogException damage) {
        logger.error("a snapshot cannot be sent: {}", damage.getMessage());
        yieldLeadership();
    }

    JRaftStateMachine.Events events() {
        return new NodeEvents(this, commitNotifier, failure);
    }

    /// Takes this node out of service.
    void fail(String reason) {
        failure.fail(reason);
    }

    boolean hasFailed() {
        return failure().isDone();
    }

    /// Completes with the reason when the node goes out of service.
    CompletableFuture<String> failure() {
        return failure.reason();
    }

    /// Whether the node has failed or is closed.
    boolean isOver() {
        return hasFailed() || isClosed.get();
    }

    /// JRaft's client for calls to other nodes, after the start.
    Optional<PeerRpcClient> calls() {
        return node.getRpcService() instanceof AbstractClientService calls
                        && calls.getRpcClient() instanceof PeerRpcClient client
                ? Optional.of(client)
                : Optional.empty();
    }

    /// How long a follower that matches `isMeant` may store nothing, given what it is being sent.
    Duration patience(Predicate<Endpoint> isMeant) {
        return calls().map(calls -> calls.patience(isMeant)).orElse(Duration.ZERO);
    }

    /// The latest term that the node has voted in or heard of.
    long term() {
        return votes.getTerm();
    }

    GroupResources resources() {
        return resources;
    }

    StableStore votes() {
        return votes;
    }

    LockedNode node() {
        return node;
    }

    PeerId self() {
        return node.getServerId();
    }

    RaftLog log() {
        return log;
    }

    SnapshotLinks snapshotLinks() {
        return snapshotLinks;
    }

    VoterConnections connections() {
        return connections;
    }

    /// Whether Raft has commands to commit.
    boolean hasCommands() {
        return !pending.isQuiet() && !proposals.isHolding();
    }

    PendingRequests pending() {
        return pending;
    }

    NodeDirectory nodeDirectory() {
        return nodeDirectory;
    }

    LeadershipTracker leadership() {
        return leadership;
    }

    JRaftErrors errors() {
        return errors;
    }

    @Override
    public void close() {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        activities.forEach(Runnable::run);
        connections.close();
        log.retry().stop(); // JRaft's shutdown waits for pending writes
        node.stop(hasFailed() ? FAILED_STOP_TIMEOUT : STOP_TIMEOUT);
        if (!isShared) {
            NodeManager.getInstance().removeAddress(self().getEndpoint());
            options.getAppendEntriesExecutors().shutdownGracefully();
        }
        server.close();
        commitNotifier.close();
        pending.close();
        mark.close();
        log.close();
    }
}
