package proglog.consensus.course;

import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.PeerNetwork;
import proglog.consensus.StateMachine;
import proglog.consensus.engine.PendingRequests;
import proglog.raft.PersistentState;
import proglog.raft.RaftConfig;
import proglog.raft.RaftCore;

/// A running node: opens its parts, connects them, and closes them. Thread-safe.
final class CourseNode<R> implements AutoCloseable {

    private static final int MESSAGE_BYTES = 1024 * 1024;
    private static final int BEATS = 10; // heartbeats in an election timeout

    private final ClusterNode self;
    private final RaftInputs inputs;
    private final NodeStorage storage;
    private final Applier<R> applier;
    private final OutputStore store;
    private final CallerDuties<R> duties;
    private final RaftThread thread;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private CourseNode(
            ClusterNode self,
            RaftInputs inputs,
            NodeStorage storage,
            Applier<R> applier,
            OutputStore store,
            CallerDuties<R> duties,
            RaftThread thread) {
        this.self = self;
        this.inputs = inputs;
        this.storage = storage;
        this.applier = applier;
        this.store = store;
        this.duties = duties;
        this.thread = thread;
    }

    /// Opens the node's directory, and takes part.
    static <R> CourseNode<R> start(
            ConsensusConfig config,
            PeerNetwork network,
            StateMachine<R> machine,
            RaftCore.Factory core)
            throws IOException {
        NodeStorage storage = NodeStorage.open(config, network.clusterId());
        try {
            return start(config, network, machine, core, storage, storage.read());
        } catch (RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    private static <R> CourseNode<R> start(
            ConsensusConfig config,
            PeerNetwork network,
            StateMachine<R> machine,
            RaftCore.Factory core,
            NodeStorage storage,
            PersistentState stored) {
        ClusterNode self = config.self();
        RaftInputs inputs = new RaftInputs();
        AddressBook addresses = AddressBook.of(stored);
        PendingCommands<R> commands = new PendingCommands<>(self.name());
        Applier<R> applier = new Applier<>(self.name(), machine, commands, inputs);
        PeerMessages peers = new PeerMessages(self, network, addresses, inputs);
        Snapshots snapshots =
                new Snapshots(storage, peers, addresses, applier, inputs, config.snapshotBytes());
        snapshots.appended(stored.entries());
        if (stored.snapshot().lastIncludedIndex() > 0) {
            applier.restore(stored.snapshot());
        }

        long timeoutMillis = Math.max(BEATS, config.electionTimeout().toMillis());
        long beatMillis = timeoutMillis / BEATS;
        RaftConfig patience = new RaftConfig(timeoutMillis, beatMillis, MESSAGE_BYTES, true);
        RaftCore raft = core.start(self.name(), stored, patience, new SplittableRandom(), 0);
        OutputStore store = new OutputStore(storage, applier);
        CallerDuties<R> duties =
                new CallerDuties<>(
                        raft,
                        storage,
                        addresses,
                        applier,
                        commands,
                        PendingRequests.start(),
                        new PendingReads(beatMillis),
                        new ClusterChanges(self, addresses),
                        snapshots);
        RaftThread thread = new RaftThread(raft, inputs, peers, store, duties, beatMillis);

        network.serve(peers);
        applier.start();
        thread.start();
        return new CourseNode<>(self, inputs, storage, applier, store, duties, thread);
    }

    ClusterNode self() {
        return self;
    }

    /// What Raft's thread is to do.
    RaftInputs inputs() {
        return inputs;
    }

    /// What it does for callers.
    CallerDuties<R> duties() {
        return duties;
    }

    RaftThread thread() {
        return thread;
    }

    OutputStore store() {
        return store;
    }

    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            thread.close();
            applier.close();
            storage.close();
        }
    }
}
