package proglog.topics.replicas;

import com.google.common.base.Suppliers;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Leadership;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.consensus.ReplicatedLogConfig;
import proglog.consensus.jraft.JRaftGroups;
import proglog.consensus.jraft.threads.Quiescence;
import proglog.grpc.LogService;
import proglog.grpc.Parts;
import proglog.storage.SealedStore;
import proglog.storage.SegmentInfo;
import proglog.storage.SegmentedLogConfig;
import proglog.topics.catalogue.Assignments;
import proglog.topics.decisions.NodeEvent;
import proglog.topics.decisions.RaftView;
import proglog.topics.decisions.ReplicaStatus;
import proglog.topics.groups.GroupStore;
import proglog.topics.partition.Cleaner;
import proglog.topics.partition.CommittedLog;
import proglog.topics.partition.IsolationServices;
import proglog.topics.partition.Partition;
import proglog.topics.partition.ReplicaState;
import proglog.topics.partition.Superseded;
import proglog.topics.partition.TransactionReports;
import proglog.topics.partition.UncommittedLog;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaReport;

/// A replica that takes part in its Raft group, with what it serves to clients. Thread-safe.
public final class Replica implements AutoCloseable {

    private final ReplicaContext node;
    private final Consensus<?> raft;
    private final PartitionEntry opened;
    private final ReplicatedLog log;
    private final Partition partition;
    private final GroupStore groups;
    private final ReplicaState state;
    private final Cleaner cleaner;
    private final ReplicaRetention retention; // for the reconciler's thread
    private final Quiescence quiescence;
    private final Parts parts;
    private final Map<Values, Supplier<Map<String, ServerMethodDefinition<?, ?>>>> methods =
            new EnumMap<>(Values.class);
    private volatile List<ClusterNode> voters = List.of(); // by the reconciler's thread
    private long votersAtIndex = -1; // by the same thread
    private volatile PartitionEntry configured; // by the same thread

    /// The encoding of a call's values.
    public enum Values {
        PLAIN,
        ENVELOPES;

        /// The group on which a replica of `partition` serves such calls to other nodes.
        public String group(PartitionEntry partition) {
            return Assignments.group(partition) + (this == PLAIN ? "-values" : "-envelopes");
        }
    }

    private Replica(
            ReplicaContext node,
            PartitionEntry opened,
            Partition partition,
            ReplicaState state,
            Cleaner cleaner,
            Parts parts) {
        this.state = state;
        this.cleaner = cleaner;
        this.node = node;
        this.raft = state.engine();
        this.configured = opened;
        this.retention = new ReplicaRetention(node, opened, state);
        this.opened = opened;
        this.log = partition.log();
        this.partition = partition;
        this.groups = new GroupStore(log.consensus(), state.groups(), node.clock());
        this.parts = parts;
        this.quiescence = Quiescence.of(raft);
        quiescence.onWake(() -> node.link().woke(id()));
    }

    static Replica open(ReplicaContext node, PartitionEntry state, ReplicaEntry assigned)
            throws IOException {
        Parts parts = new Parts();
        try {
            // Retention begins below, when the engine knows whether it must wait for trims.
            ConsensusConfig config =
                    node.config(state, assigned)
                            .withRetention(Long.MAX_VALUE, SegmentedLogConfig.FOREVER);
            PeerNetwork group =
                    parts.add(node.network().group(Assignments.group(state)), PeerNetwork::close);
            ReplicaState replicated = new ReplicaState(state, node.admission());
            long reached = node.clock().reached().toEpochMilli();
            replicated.configure(node.policy(state), node.catalogue().ageClock(), reached);
            parts.add(
                    replicated, ReplicaState::wake); // waiting fetches then find the replica closed
            ReplicatedLog log =
                    parts.add(
                            ReplicatedLog.join(
                                    replicated.around(node.engine(state, config, group)),
                                    group,
                                    ReplicatedLogConfig.of(config.self(), config.directory())
                                            .withClock(node.clock())
                                            .withTelemetry(node.telemetry())),
                            ReplicatedLog::close);
            parts.add(group, PeerNetwork::close); // before the log, so that no new call reaches it
            NodeEvent changed = new NodeEvent.RaftChanged(state.getId());
            parts.add(
                    log.consensus().listen(_ -> node.link().postOnce(changed)),
                    Consensus.Registration::close);
            parts.add(
                    log.consensus().listen(_ -> replicated.wake()), Consensus.Registration::close);
            log.consensus().commands().orElseThrow().onStored(_ -> replicated.wake());
            Replica opened =
                    new Replica(
                            node,
                            state,
                            new Partition(log, replicated, node.settings(state), node.telemetry()),
                            replicated,
                            parts.add(
                                    new Cleaner(
                                            state.getName(),
                                            replicated,
                                            config.directory(),
                                            node.clock(),
                                            Superseded.SLOTS),
                                    Cleaner::close),
                            parts);
            opened.retention.start();
            for (Values values : Values.values()) {
                opened.serve(
                        values,
                        new PositionsService(
                                log,
                                new PositionRoom(log.positions(), node.reports()::keepsOwners),
                                () -> node.groupPositions().apply(state)),
                        parts.add(node.network().group(values.group(state)), PeerNetwork::close));
            }
            return opened;
        } catch (IOException | RuntimeException failure) {
            parts.close();
            throw failure;
        }
    }

    private void serve(Values values, PositionsService positions, PeerNetwork group) {
        // A quiescent replica has all that its leader reports, and wakes when that changes.
        var uncommitted =
                new UncommittedLog(log.forClients(partition, quiescence::isQuiescent), partition);
        CommitLog records = new EnvelopedLog(uncommitted, values);
        CommitLog committed = new CommittedLog(records, partition);
        List<BindableService> services =
                List.of(
                        CallPrincipal.tell(new ReplicaService(uncommitted, values, positions)),
                        () -> guarded(records, false),
                        () -> IsolationServices.committed(guarded(committed, true)),
                        new IsolationServices(partition.transactions()),
                        CallPrincipal.tell(positions));
        services.forEach(group::serve);
        methods.put(values, Suppliers.memoize(() -> bind(services))); // most replicas get no call
    }

    private static Map<String, ServerMethodDefinition<?, ?>> bind(List<BindableService> services) {
        Map<String, ServerMethodDefinition<?, ?>> byName = new HashMap<>();
        for (BindableService service : services) {
            service.bindService()
                    .getMethods()
                    .forEach(method ->
                            byName.put(method.getMethodDescriptor().getFullMethodName(), method));
        }
        return byName;
    }

    private ServerServiceDefinition guarded(CommitLog records, boolean hasGaps) {
        return ServerInterceptors.intercept(
                new LogService(records), new GapGuard(partition, this::mayLackTombstones, hasGaps));
    }

    /// What serves the method with this full name.
    public ServerMethodDefinition<?, ?> method(String name, Values values) {
        return Objects.requireNonNull(methods.getOrDefault(values, Map::of).get().get(name));
    }

    /// Whether it is a replica of this generation of `partition`.
    boolean isOf(PartitionEntry partition) {
        return partition.getId() == opened.getId()
                && partition.getGeneration() == opened.getGeneration();
    }

    /// Applies the settings of `now`, and tells the core what it sees. A leader also trims what has
    /// expired. For the reconciler's thread.
    RaftView observe(PartitionEntry now) {
        Leadership led = raft.leadership();
        configure(now);
        // Raft's configuration is behind its lock, and only an entry changes it.
        long last = JRaftGroups.lastIndex(raft);
        if (led.isSelf() || (isOrphaned() && votersAtIndex != last)) {
            voters = raft.nodes();
            votersAtIndex = voters.isEmpty() || led.isSelf() ? -1 : last;
        }
        // A leader asks the coordinator about a transaction that stays open.
        return new RaftView(
                report(led).build(),
                led.leader().map(ClusterNode::name),
                JRaftGroups.term(raft),
                raft.commands().orElseThrow().committedOffset(),
                voters,
                !cleaner.isSettled()
                        || (led.isSelf() && !partition.transactions().open().isEmpty()));
    }

    /// Completes with the reason when the Raft member goes out of service.
    CompletableFuture<String> failure() {
        return raft.failure();
    }

    private void configure(PartitionEntry now) {
        if (now.getRevision() != configured.getRevision()) {
            retention.choose(now);
            configured = now;
        }
        retention.update();
        partition.start().advance(cleaner.retention()::expiredOffset);
    }

    /// Retention may find expired records until the member is quiescent, so that check comes last.
    NodeEvent.Quiesced quiesce(Duration idle) {
        if (!quiescence.quiesce(idle)
                || partition.start().isDue(cleaner.retention()::expiredOffset)) {
            wake();
            return new NodeEvent.Quiesced(id(), false, Optional.empty());
        }
        return new NodeEvent.Quiesced(id(), true, retention.alarm(cleaner));
    }

    public void wake() {
        quiescence.wake();
    }

    /// Whether the other replicas may soon remove tombstones that this one has never had. A
    /// consumer that began here and went on there would keep the deleted keys.
    boolean mayLackTombstones() {
        return state.policy().compacts()
                && !node.link().isInSync(id())
                && !raft.leadership().isSelf()
                && end() > 0
                && state.lastAppend()
                        .plus(state.policy().tombstoneRetention().dividedBy(2))
                        .isBefore(node.clock().instant());
    }

    /// The offset after the last record on this disk.
    long end() {
        return raft.commands().orElseThrow().nextOffset();
    }

    public PartitionEntry state() {
        return configured;
    }

    Cleaner cleaner() {
        return cleaner;
    }

    void fail(CorruptLogException corruption) {
        state.cleaning().fail(corruption);
    }

    long id() {
        return opened.getId();
    }

    String group() {
        return Assignments.group(opened);
    }

    public ReplicatedLog log() {
        return log;
    }

    public Partition partition() {
        return partition;
    }

    public ReplicaState replicated() {
        return state;
    }

    public GroupStore groups() {
        return groups;
    }

    /// The Raft configuration, as it was when this replica last led or knew of no leader.
    List<ClusterNode> voters() {
        return voters;
    }

    private boolean isOrphaned() {
        return node.link().status(id()).map(ReplicaStatus::isOrphaned).orElse(true);
    }

    private ReplicaReport.Builder report(Leadership now) {
        long end = end();
        ReplicaReport.Builder report =
                ReplicaReport.newBuilder()
                        .setIsOpen(true)
                        .setIsQuiescent(quiescence.isQuiescent())
                        .setTerm(now.term())
                        .setLeads(now.isSelf())
                        .setFirst(Math.min(state.trimmed(), end))
                        .setNext(end)
                        .setLastIndex(JRaftGroups.lastIndex(raft))
                        .setNeedsEntry(state.cleaning().needsEntry())
                        .setProblem(log.consensus().obstacle().orElse(""));
        partition.transactions().committedEnd().ifPresent(report::setCommittedEnd);
        return report;
    }

    /// What Raft says now, with what the core has last decided.
    public ReplicaReport report(boolean isDetailed) {
        ReplicaReport.Builder report = report(raft.leadership());
        report.setIsOrphaned(isOrphaned()).setIsBehind(!node.link().isInSync(id()));
        node.link().status(id()).ifPresent(one -> report.setUrgency(one.report().getUrgency()));
        try {
            if (isDetailed) {
                TransactionReports.report(partition.transactions(), report);
                OffsetRange offsets = log.offsets();
                report.setFirst(offsets.first())
                        .setNext(offsets.next())
                        .setBytes(
                                log.segments().stream().mapToLong(SegmentInfo::bytes).sum()
                                        + state.cleaning()
                                                .compacted()
                                                .map(SealedStore::size)
                                                .orElse(0L));
            }
        } catch (CommitLogException _) {
            report.setProblem("its files cannot be read");
        }
        return report.build();
    }

    @Override
    public void close() {
        parts.close();
    }
}
