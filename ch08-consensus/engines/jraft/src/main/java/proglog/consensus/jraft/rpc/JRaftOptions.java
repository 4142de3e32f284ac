package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.ApplyTaskMode;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.util.Utils;
import com.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroupFactory;
import com.alipay.sofa.jraft.util.concurrent.FixedThreadsExecutorGroup;
import java.util.List;
import java.util.stream.Stream;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.PeerNetwork;
import proglog.consensus.jraft.internals.QueueHook;
import proglog.consensus.jraft.log.RaftEntry;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.snapshots.SnapshotDirectory;
import proglog.consensus.jraft.threads.Mailbox;
import proglog.consensus.jraft.threads.Quiescence;

/// The options of a JRaft node, and its network: JRaft hands its options to [PeerRpcClient].
/// Thread-safe, once they are set.
public final class JRaftOptions extends NodeOptions {

    static final int QUEUE = 4096;

    private static final int MIB = 1024 * 1024;
    private static final int SENDERS = 4;
    private static final int QUIETER = 10; // see JRaftGroups

    private final PeerNetwork network;
    private final RaftLog log;
    private final CatchUpMargin catchUpMargin;
    private final GroupResources resources;
    private final Quiescence quiescence = new Quiescence();
    private Isolation isolation = Isolation.NONE; // set before the node starts

    private JRaftOptions(
            PeerNetwork network, GroupResources resources, RaftLog log, ConsensusConfig config) {
        this.network = network;
        this.log = log;
        this.catchUpMargin = new CatchUpMargin(config.electionTimeout().toNanos());
        this.resources = resources;
    }

    /// Sizes JRaft's buffers and thread pools, and installs the [QueueHook]; must be called before
    /// JRaft is used. System properties that are set already stay.
    ///
    /// JRaft caches no buffers: each sending thread would keep many of a MiB. The buffer for a
    /// piece of a snapshot starts with its full size, for it grows by a KiB at a time. The pools
    /// have a thread for each possible callback, for JRaft loses a callback without a thread.
    public static void setSystemProperties() {
        setUnlessSet("jraft.recyclers.maxCapacityPerThread", 0);
        setUnlessSet("jraft.byte_buf.size", MIB);
        setUnlessSet("jraft.internal.closure.threadpool.size.max", QUEUE);
        setUnlessSet("jraft.rpc.closure.threadpool.size.max", QUEUE);
        QueueHook.install();
    }

    private static void setUnlessSet(String property, int value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, Integer.toString(value));
        }
    }

    /// JRaft's name for `node`: its Raft address.
    public static PeerId peer(ClusterNode node) {
        PeerId peer = new PeerId();
        if (!peer.parse(node.raftAddress())) {
            throw new IllegalArgumentException(
                    "the raft address of %s is '%s', must be host:port"
                            .formatted(node.name(), node.raftAddress()));
        }
        return peer;
    }

    public static JRaftOptions of(
            ConsensusConfig config, PeerNetwork network, GroupResources resources, RaftLog log) {
        int configuredMillis = Math.toIntExact(config.electionTimeout().toMillis());
        int electionMillis = configuredMillis * (resources.isShared() ? QUIETER : 1);
        JRaftOptions options = new JRaftOptions(network, resources, log, config);
        // JRaft checks its leader only once in this time. With a shorter one, it reacts after the
        // configured timeout on average.
        options.setElectionTimeoutMs(electionMillis * 4 / 5);
        Configuration founders = new Configuration();
        config.founders().forEach(node -> founders.addPeer(peer(node)));
        options.setInitialConf(founders);
        options.setRaftOptions(raft(electionMillis));
        options.setLogUri(config.directory().resolve("log").toString());
        options.setRaftMetaUri(config.directory().toString());
        options.setSnapshotUri(SnapshotDirectory.of(config.directory()).path().toString());
        options.setDisableCli(true);
        options.setSnapshotIntervalSecs(0); // the growth of the log triggers them
        options.setApplyTaskMode(ApplyTaskMode.NonBlocking);
        options.setRpcConnectTimeoutMs(100); // a candidate connects while it holds the node's lock
        options.setRpcDefaultTimeout(Math.max(1_000, 2 * configuredMillis));
        options.setTimerPoolSize(2);
        shareTimers(options);
        options.setRpcProcessorThreadPoolSize(6);
        options.setAppendEntriesExecutors(resources.isShared() ? mailboxes(resources) : senders());
        if (resources.isShared()) {
            options.setSharedTimerPool(true);
            options.setRpcProcessorThreadPoolSize(1); // with fewer than 3, an idle thread ends
            options.getRaftOptions().setMaxReplicatorInflightMsgs(2);
            options.getRaftOptions()
                    .setDisruptorBufferSize(QUEUE / 8); // filled at once, four times
        }
        return options;
    }

    private static FixedThreadsExecutorGroup mailboxes(GroupResources resources) {
        return DefaultFixedThreadsExecutorGroupFactory.INSTANCE.newExecutorGroup(
                Stream.generate(resources::mailbox).limit(SENDERS).toArray(Mailbox[]::new));
    }

    // Their threads start when they are needed.
    private static FixedThreadsExecutorGroup senders() {
        return DefaultFixedThreadsExecutorGroupFactory.INSTANCE.newExecutorGroup(
                SENDERS, "raft-append-send", Utils.MAX_APPEND_ENTRIES_TASKS_PER_THREAD, true);
    }

    // A timer of the node's own would wake every millisecond, even if nothing is due.
    private static void shareTimers(NodeOptions options) {
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
    }

    private static RaftOptions raft(int electionMillis) {
        RaftOptions options = new RaftOptions();
        options.setSync(true);
        options.setSyncMeta(true);
        options.setMaxBodySize(MIB);
        options.setMaxAppendBufferSize(MIB);
        options.setMaxReplicatorInflightMsgs(4); // of a MiB each, for each follower
        options.setDisruptorBufferSize(QUEUE);
        options.setReadOnlyOptions(ReadOnlyOption.ReadOnlySafe); // clocks jump, processes pause
        // Heartbeats are much of an idle node's work. A short timeout cannot spare any.
        options.setElectionHeartbeatFactor(electionMillis < 1_000 ? 10 : 5);
        options.setMaxElectionDelayMs(Math.max(50, electionMillis * 2 / 5));
        return options;
    }

    PeerNetwork network() {
        return network;
    }

    RaftLog log() {
        return log;
    }

    public Isolation isolation() {
        return isolation;
    }

    public void isolation(Isolation isolation) {
        this.isolation = isolation;
    }

    public GroupResources resources() {
        return resources;
    }

    public Quiescence quiescence() {
        return quiescence;
    }

    CatchUpMargin catchUpMargin() {
        return catchUpMargin;
    }

    // JRaft asks for it when a node is to become a voter, until the node has caught up.
    @Override
    public int getCatchupMargin() {
        List<RaftEntry> configurations = log.configurations();
        return catchUpMargin.entries(
                System.nanoTime(),
                log.nextIndex() - 1,
                configurations.isEmpty() ? 0 : configurations.getLast().index());
    }
}
