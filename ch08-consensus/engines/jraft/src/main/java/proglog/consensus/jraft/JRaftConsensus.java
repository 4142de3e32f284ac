package proglog.consensus.jraft;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.ConsensusStats;
import proglog.consensus.Engine;
import proglog.consensus.Leadership;
import proglog.consensus.Measure;
import proglog.consensus.PeerNetwork;
import proglog.consensus.StateMachine;
import proglog.consensus.engine.Watchdog;
import proglog.consensus.jraft.log.RaftLogSettings;
import proglog.consensus.jraft.rpc.GroupResources;
import proglog.consensus.jraft.snapshots.SnapshotDirectory;
import proglog.consensus.jraft.snapshots.SnapshotFiles;
import proglog.consensus.jraft.threads.Quiescence;
import proglog.storage.ExpiryClock;

/// The default engine: SOFAJRaft over our own log, vote store, snapshots and network. Thread-safe.
///
/// Every future completes within about ten seconds, except those of [#addVoter] and [#removeVoter],
/// because a node may take a long time to catch up. A proposal in one of [JRaftGroups] may take 30.
///
/// @param <R> the result of applying a command
public final class JRaftConsensus<R> extends Quiescence.Member implements Consensus<R> {

    private final JRaftNode raft;
    private final ConfigurationChanges voters;
    private final ReadIndexRequests readIndex;
    private final SnapshotScheduler snapshots;
    private final LinkedSnapshots linked;
    private final JRaftStats stats;
    private final LogCleaning cleaning;

    private JRaftConsensus(
            JRaftNode raft,
            ConfigurationChanges voters,
            ReadIndexRequests readIndex,
            SnapshotScheduler snapshots,
            LinkedSnapshots linked,
            JRaftStats stats,
            LogCleaning cleaning) {
        this.raft = raft;
        this.snapshots = snapshots;
        this.linked = linked;
        this.voters = voters;
        this.readIndex = readIndex;
        this.stats = stats;
        this.cleaning = cleaning;
    }

    /// The engine of the node that `config` describes, in the cluster of `network`. It registers
    /// its services there.
    public static Engine engine(ConsensusConfig config, PeerNetwork network) {
        return engine(config, network, GroupResources.own(config, Optional.of(network)));
    }

    static Engine engine(ConsensusConfig config, PeerNetwork network, GroupResources resources) {
        return engine(config, network, resources, Optional.empty());
    }

    static Engine engine(
            ConsensusConfig config,
            PeerNetwork network,
            GroupResources resources,
            Optional<String> foundedAt) {
        return new Engine() {

            @Override
            public <R> Consensus<R> start(StateMachine<R> machine) throws IOException {
                return JRaftConsensus.start(config, network, resources, foundedAt, machine);
            }

            @Override
            public boolean keepsOrder() {
                return true;
            }

            @Override
            public boolean lendsLog() {
                return true;
            }
        };
    }

    private static <R> JRaftConsensus<R> start(
            ConsensusConfig config,
            PeerNetwork network,
            GroupResources resources,
            Optional<String> foundedAt,
            StateMachine<R> machine)
            throws IOException {
        JRaftNode raft =
                NodeOpener.open(
                        config,
                        network,
                        resources,
                        foundedAt,
                        command ->
                                NodeDirectory.isNote(command)
                                        ? Measure.NOTHING
                                        : machine.measure(command));
        ReservedSpace room =
                new ReservedSpace(config.directory(), raft.log(), resources.isShared());
        raft.log().expire();
        room.adjust();
        SnapshotScheduler scheduler = new SnapshotScheduler(raft, room);
        StateSnapshots<R> snapshots =
                new StateSnapshots<>(
                        new SnapshotFiles(raft.log()),
                        machine,
                        raft.nodeDirectory(),
                        () ->
                                raft.log()
                                        .retention()
                                        .settings()
                                        .snapshotBytes(config.snapshotBytes()),
                        scheduler);
        JRaftStateMachine<R> applier =
                new JRaftStateMachine<>(
                        resources.isShared()
                                ? "log %s: ".formatted(config.directory().getFileName())
                                : "",
                        raft.self(),
                        machine,
                        raft.nodeDirectory(),
                        raft.leadership(),
                        snapshots,
                        raft.events());
        raft.start(applier);
        scheduler.start();
        ConfigurationChanges voters = new ConfigurationChanges(raft);
        JRaftStats stats = new JRaftStats(raft, snapshots);
        NodeGuard guard = new NodeGuard(raft, stats, voters, snapshots);
        Duration timeout = config.electionTimeout().multipliedBy(resources.isShared() ? 2 : 1);
        raft.guard(() -> new Watchdog(timeout, guard, resources.stalled()));
        LogCleaning cleaning =
                new LogCleaning(
                        raft,
                        SnapshotDirectory.of(config.directory()),
                        room,
                        scheduler,
                        snapshots::index);
        cleaning.expiry().startIfLimited();
        raft.beforeClosing(room.follow(raft.quiescence()));
        return new JRaftConsensus<>(
                raft,
                voters,
                new ReadIndexRequests(raft),
                scheduler,
                new LinkedSnapshots(raft, snapshots, applier.applying()),
                stats,
                cleaning);
    }

    @Override
    public Quiescence quiescence() {
        return raft.quiescence();
    }

    LinkedSnapshots linked() {
        return linked;
    }

    LogCleaning cleaning() {
        return cleaning;
    }

    void useClock(ExpiryClock clock) {
        raft.log().useClock(clock);
    }

    /// Applies the retention of `config`, and the settings derived from it. Does not block.
    void changeRetention(ConsensusConfig config) {
        raft.log().change(RaftLogSettings.of(config));
        cleaning.expiry().startIfLimited();
    }

    @Override
    public CompletableFuture<R> propose(long term, Bytes command) {
        if (command.isEmpty() || NodeDirectory.isNote(command)) {
            throw new IllegalArgumentException(
                    "a command must begin with a byte from 0 to 127: " + command);
        }
        return raft.propose(term, command);
    }

    @Override
    public CompletableFuture<Void> barrier() {
        raft.log().readActivity().read();
        return readIndex.barrier();
    }

    @Override
    public Leadership leadership() {
        return raft.leadership().current();
    }

    @Override
    public Registration listen(Consumer<Leadership> listener) {
        return raft.leadership().listen(listener);
    }

    @Override
    public Registration watchNodes(Runnable listener) {
        return raft.leadership().watchNodes(listener);
    }

    @Override
    public ClusterNode awaitLeader(Duration timeout) {
        return raft.leadership().await(timeout);
    }

    @Override
    public List<ClusterNode> nodes() {
        return voters.nodes();
    }

    @Override
    public boolean hasVote(ClusterNode node) {
        return voters.hasVote(node, stats.current().commitIndex());
    }

    @Override
    public CompletableFuture<Void> addVoter(ClusterNode node) {
        return voters.add(node);
    }

    @Override
    public CompletableFuture<Void> removeVoter(String name) {
        return voters.remove(name);
    }

    @Override
    public CompletableFuture<Void> transferLeadership(String name) {
        return voters.transfer(name);
    }

    GroupResources resources() {
        return raft.resources();
    }

    long term() {
        return raft.term();
    }

    long lastIndex() {
        return raft.log().nextIndex() - 1;
    }

    void checkQuorum(Duration silence) {
        raft.node().checkQuorum(silence);
    }

    void leadFirstTerm() {
        FirstTerm.lead(raft);
    }

    void standForElection(long term) {
        EarlyElection.begin(raft, term);
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        return snapshots.now();
    }

    @Override
    public ConsensusStats stats() {
        return stats.current();
    }

    @Override
    public CompletableFuture<String> failure() {
        return raft.failure();
    }

    @Override
    public Optional<String> obstacle() {
        return raft.obstacle();
    }

    @Override
    public Optional<CommandLog> commands() {
        return Optional.of(raft.log());
    }

    @Override
    public void close() {
        cleaning.expiry().close();
        raft.close();
    }
}
