package proglog.named;

import com.google.common.base.Suppliers;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import proglog.BackgroundThread;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Leadership;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.consensus.ReplicatedLogConfig;
import proglog.consensus.jraft.JRaftGroups;
import proglog.consensus.jraft.Quiescence;
import proglog.grpc.LogService;
import proglog.grpc.Parts;
import proglog.named.v1.CopyReport;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;
import proglog.storage.SealedStore;
import proglog.storage.SegmentInfo;
import proglog.storage.SegmentedLogConfig;

/// A replica that takes part in its Raft group, with what it serves to clients. Thread-safe.
final class Replica implements AutoCloseable {

    private final ReplicaContext node;
    private final Consensus<?> raft;
    private final LogState opened;
    private final long ticket;
    private final ReplicatedLog log;
    private final Partition partition;
    private final GroupStore groups;
    private final VoterController controller;
    private final ReplicaState state;
    private final Cleaner cleaner;
    private final ReplicaRest rest;
    private final Parts parts;
    private final Map<Values, Supplier<Map<String, ServerMethodDefinition<?, ?>>>> methods =
            new EnumMap<>(Values.class);
    private Deadline nextEntry = Deadline.after(Duration.ZERO); // by the reconciler's thread
    private CleanupPolicy chosen; // by the topic's settings; by the reconciler's thread
    private Optional<Instant> policyEnd = Optional.empty(); // by the same thread
    private volatile LogState
            configured; // whose retention the engine has; by the reconciler's thread

    /// The encoding of a call's values.
    enum Values {
        PLAIN,
        ENVELOPES;

        /// The group on which a replica of `partition` serves such calls to other nodes.
        String group(LogState partition) {
            return Assignments.group(partition) + (this == PLAIN ? "-values" : "-envelopes");
        }
    }

    private Replica(
            ReplicaContext node,
            LogState opened,
            long ticket,
            Partition partition,
            ReplicaState state,
            Cleaner cleaner,
            Parts parts) {
        this.state = state;
        this.cleaner = cleaner;
        this.node = node;
        this.raft = state.engine();
        this.configured = opened;
        this.chosen = node.policy(opened);
        this.opened = opened;
        this.ticket = ticket;
        this.log = partition.log();
        this.partition = partition;
        this.groups = new GroupStore(log.consensus(), state.groups());
        this.controller = new VoterController(node, raft);
        this.parts = parts;
        this.rest = new ReplicaRest(node, this);
    }

    static Replica open(ReplicaContext node, LogState state, CopyState assigned)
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
            replicated.configure(node.policy(state), node.catalogue().ageClock());
            parts.add(
                    replicated, ReplicaState::wake); // waiting fetches then find the replica closed
            ReplicatedLog log =
                    parts.add(
                            ReplicatedLog.join(
                                    replicated.around(node.engines().engine(config, group)),
                                    group,
                                    ReplicatedLogConfig.of(config.self(), config.directory())
                                            .withTelemetry(node.telemetry())),
                            ReplicatedLog::close);
            parts.add(group, PeerNetwork::close); // before the log, so that no new call reaches it
            group.serve(node.backups().serve(log.consensus(), config.directory()));
            parts.add(
                    log.consensus().listen(_ -> node.agenda().add(state.getId())),
                    Consensus.Registration::close);
            parts.add(
                    log.consensus().listen(_ -> replicated.wake()), Consensus.Registration::close);
            log.consensus().commands().orElseThrow().onStored(_ -> replicated.wake());
            Replica opened =
                    new Replica(
                            node,
                            state,
                            assigned.getTicket(),
                            new Partition(
                                    log,
                                    replicated,
                                    format -> node.allRead(format, state),
                                    node.settings(state),
                                    node.telemetry()),
                            replicated,
                            parts.add(
                                    new Cleaner(
                                            state.getName(),
                                            replicated,
                                            config.directory(),
                                            InstantSource.system(),
                                            Superseded.SLOTS),
                                    Cleaner::close),
                            parts);
            opened.awaitTrims();
            opened.changeRetention();
            for (Values values : Values.values()) {
                opened.serve(
                        values,
                        new PositionsService(
                                log,
                                new PositionRoom(node.registry()),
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
        Quiescence quiescence = Quiescence.of(replicated().engine());
        CommitLog records =
                log.forClients(new EnvelopedLog(partition, values), quiescence::isQuiescent);
        CommitLog committed = new CommittedLog(records, partition);
        List<BindableService> services =
                List.of(
                        new ReplicaService(partition, values),
                        () -> guarded(records, false),
                        () -> IsolationServices.committed(guarded(committed, true)),
                        new IsolationServices(partition.transactions()),
                        () -> ServerInterceptors.intercept(positions, new CallPrincipal()));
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
                new LogService(records), new GapGuard(log, this::mayLackTombstones, hasGaps));
    }

    /// What serves the method with this full name.
    ServerMethodDefinition<?, ?> method(String name, Values values) {
        return Objects.requireNonNull(methods.getOrDefault(values, Map::of).get().get(name));
    }

    /// Whether it is a replica of this generation of `partition`.
    boolean isOf(LogState partition) {
        return partition.getId() == opened.getId()
                && partition.getGeneration() == opened.getGeneration();
    }

    /// Whether the replica may stay open, now that the catalogue says `now`.
    boolean matches(LogState now) {
        return isOf(now)
                && Assignments.on(now, node.name())
                        .filter(replica -> replica.getTicket() == ticket)
                        .isPresent()
                && failure().isEmpty();
    }

    /// Applies the settings of `now`, which it [#matches]. A leader also trims what has expired,
    /// and proposes the entry that a replica of a quiet partition needs to free its disk. For the
    /// reconciler's thread.
    void configure(LogState now) {
        if (now.getRevision() != configured.getRevision()) {
            chosen = node.policy(now);
            configured = now;
        }
        CleanupPolicy before = state.policy();
        AgeClock clock = node.catalogue().ageClock();
        // This comes first, so that no change falls between the policy and its end.
        policyEnd = chosen.nextChange(clock, System.currentTimeMillis());
        state.configure(chosen, clock);
        if (!state.policy().equals(before)) {
            changeRetention();
        }
        awaitTrims();
        partition.start().advance(cleaner.retention()::expiredOffset);
        if (raft.leadership().isSelf()
                && nextEntry.hasPassed()
                && now.getCopiesList().stream()
                        .anyMatch(replica ->
                                node.reports()
                                        .open(now, replica.getNode())
                                        .filter(CopyReport::getNeedsEntry)
                                        .isPresent())) {
            nextEntry = Deadline.after(Duration.ofSeconds(1));
            BackgroundThread.once("log-entry", state.cleaning()::proposeEntry);
        }
    }

    /// When time alone changes the age limits that [#configure] has applied.
    Optional<Instant> policyEnd() {
        return policyEnd;
    }

    private void changeRetention() {
        JRaftGroups.changeRetention(
                raft, state.policy().applyTo(ReplicaContext.config(node.config(), opened.getId())));
    }

    /// Whether it leads, and has expired records.
    boolean mustTrim() {
        return partition.start().isDue(cleaner.retention()::expiredOffset);
    }

    // A leader of an earlier version trims nothing that expires.
    private void awaitTrims() {
        int leadersFormat =
                raft.leadership()
                        .leader()
                        .flatMap(leader -> node.reports().format(leader.name()))
                        .orElse(ClusterFormat.OWN);
        state.cleaning()
                .awaitTrims(
                        leadersFormat >= ClusterFormat.RETENTION_TRIMS
                                && partition.start().isReplicated());
    }

    /// Whether the other replicas may soon remove tombstones that this one has never had. A
    /// consumer that began here and went on there would keep the deleted keys.
    boolean mayLackTombstones() {
        return state.policy().compacts()
                && !controller.catchUp().isInSync()
                && !raft.leadership().isSelf()
                && end() > 0
                && state.lastAppend()
                        .plus(state.policy().tombstoneRetention().dividedBy(2))
                        .isBefore(Instant.now());
    }

    /// The offset after the last record on this disk.
    long end() {
        return raft.commands().orElseThrow().nextOffset();
    }

    LogState state() {
        return configured;
    }

    Cleaner cleaner() {
        return cleaner;
    }

    void fail(CorruptLogException corruption) {
        state.cleaning().fail(corruption);
    }

    /// Why the replica is out of service.
    Optional<String> failure() {
        return Optional.ofNullable(log.consensus().failure().getNow(null));
    }

    String group() {
        return Assignments.group(opened);
    }

    ReplicatedLog log() {
        return log;
    }

    Partition partition() {
        return partition;
    }

    ReplicaState replicated() {
        return state;
    }

    GroupStore groups() {
        return groups;
    }

    ReplicaRest rest() {
        return rest;
    }

    /// Whether nothing about the replica changes, until it wakes.
    boolean isResting() {
        return rest.isResting();
    }

    VoterController controller() {
        return controller;
    }

    CopyReport report(boolean isDetailed) {
        Leadership now = log.consensus().leadership();
        long end = end();
        CopyReport.Builder report =
                CopyReport.newBuilder()
                        .setIsOpen(true)
                        .setIsQuiescent(isResting())
                        .setUrgency(node.agenda().urgency(opened.getId()).reported())
                        .setTerm(now.term())
                        .setLeads(now.isSelf())
                        .setFirst(Math.min(state.trimmed(), end))
                        .setNext(end)
                        .setLastIndex(JRaftGroups.lastIndex(raft))
                        .setNeedsEntry(state.cleaning().needsEntry())
                        .setIsOrphaned(controller.isOrphaned())
                        .setIsBehind(!controller.catchUp().isInSync())
                        .setProblem(log.consensus().obstacle().orElse(""));
        partition.transactions().committedEnd().ifPresent(report::setCommittedEnd);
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
