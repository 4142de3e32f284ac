package proglog.consensus;

import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import proglog.Appender;
import proglog.Batch;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.grpc.LogService;
import proglog.grpc.ServerInfo;
import proglog.observability.LogFailures;
import proglog.storage.SegmentInfo;

/// A log that is replicated across several nodes. Thread-safe.
///
/// Every node has the whole log, and a record has the same offset on all of them. A record is
/// acknowledged when a majority of the voters has it on disk. Every node accepts appends, and
/// forwards them to the leader. Reads come from this node's disk, and may be stale by default: a
/// linearizable read sees everything that was acknowledged before it began.
///
/// Programs append with [#submit], pull records with [#read] and [#follow], and get them pushed by
/// [#onCommit].
public final class ReplicatedLog implements CommitLog {

    private final ReplicatedLogConfig config;
    private final Consensus<OffsetRange> consensus;
    private final Consensus.Registration watching;
    private final AppliedRecords records;
    private final LeaderWatch watch;
    private final ReadConsistency readConsistency;
    private final Forwarding forwarding;
    private final ReplicaReads reads;
    private final AppendRouter appends;
    private final Optional<LeaderAppender> pipelined; // if the engine keeps their order
    private final OtherLogs others;
    private final Positions positions;
    private final RecentProducers producers;
    private final AtomicBoolean closed = new AtomicBoolean();

    private ReplicatedLog(
            ReplicatedLogConfig config,
            Consensus<OffsetRange> consensus,
            AppliedRecords records,
            LogStateMachine machine,
            Forwarding forwarding,
            LeaderAppender proposals,
            boolean keepsOrder) {
        this.config = config;
        this.consensus = consensus;
        this.records = records;
        this.watch = new LeaderWatch();
        this.readConsistency =
                new ReadConsistency(consensus, machine::nextOffset, records, watch, config);
        this.forwarding = forwarding;
        this.others = new OtherLogs(consensus, config.self(), forwarding::log);
        this.reads = new ReplicaReads(records, others, new LogFailures(config.telemetry().meter()));
        this.appends = new AppendRouter(consensus, proposals, forwarding, watch, config);
        this.pipelined = keepsOrder ? Optional.of(proposals) : Optional.empty();
        this.producers = machine.recent();
        this.positions = new Positions(consensus, machine, readConsistency, config);
        this.watching = consensus.listen(this::changed);
    }

    /// Joins the log of the cluster for which `engine` was configured.
    ///
    /// `network` must not be listening yet, because the log adds its services first. The caller
    /// starts the network next, and closes it after the log.
    public static ReplicatedLog join(Engine engine, PeerNetwork network, ReplicatedLogConfig config)
            throws IOException {
        ForwardedTraces traces = ForwardedTraces.in(config.telemetry());
        Forwarding forwarding = new Forwarding(network, traces);
        AppliedRecords records =
                engine.lendsLog()
                        ? ExtendedEngine.recordsOf(engine)
                        : CopiedRecords.open(
                                config.copies(),
                                engine.copies(),
                                config.self().name(),
                                forwarding::log);
        try {
            ReplicatedLogConfig timed = ExtendedEngine.configOf(engine, config);
            return join(engine, network, timed, traces, forwarding, records);
        } catch (IOException | RuntimeException e) {
            records.close();
            throw e;
        }
    }

    private static ReplicatedLog join(
            Engine engine,
            PeerNetwork network,
            ReplicatedLogConfig config,
            ForwardedTraces traces,
            Forwarding forwarding,
            AppliedRecords records)
            throws IOException {
        UnforwardedLog unforwarded = new UnforwardedLog(records, config);
        network.serve(forwarded(new LogService(unforwarded), traces));
        LogStateMachine machine = new LogStateMachine(records);
        Consensus<OffsetRange> consensus = engine.start(machine);
        records.attach(consensus);
        LeaderAppender proposals = new LeaderAppender(consensus, machine, records, config);
        unforwarded.attach(
                proposals, engine.keepsOrder() ? Optional.of(consensus) : Optional.empty());
        return new ReplicatedLog(
                config, consensus, records, machine, forwarding, proposals, engine.keepsOrder());
    }

    private static BindableService forwarded(LogService service, ForwardedTraces traces) {
        return () -> ServerInterceptors.intercept(service, new AcknowledgementTrailers(), traces);
    }

    private void changed(Leadership now) {
        if (!now.isSelf()) {
            records.releaseWaiting(); // their appends are committed, even if this disk is late
        }
        watch.change();
    }

    @Override
    public OffsetRange append(Batch batch, Deadline deadline) {
        AppendLimits.requireFits(batch, config.maxValueBytes());
        requireOpen();
        AppendLimits.requireTime(deadline);
        Acknowledged done = route(batch, deadline);
        Acknowledgement.note(done);
        return done.offsets();
    }

    private Acknowledged route(Batch batch, Deadline deadline) {
        Acknowledged done = appends.append(batch, deadline);
        readConsistency.acknowledged(done.offsets().next());
        return done;
    }

    /// On the leader, a batch is replicated while earlier ones are still in flight.
    @Override
    public Appender appender() {
        return pipelined
                .<Appender>map(proposals ->
                        new PipelinedAppender(consensus, proposals, this::route, config))
                .orElseGet(CommitLog.super::appender);
    }

    /// Appends `batch` without blocking. Completes with its offsets, or with the exception that
    /// [#append] would throw. Several submitted batches may be appended in any order.
    public CompletableFuture<OffsetRange> submit(Batch batch, Deadline deadline) {
        AppendLimits.requireFits(batch, config.maxValueBytes());
        CompletableFuture<OffsetRange> done = new CompletableFuture<>();
        Thread.ofVirtual()
                .name("submit")
                .start(() -> {
                    try {
                        done.complete(append(batch, deadline));
                    } catch (RuntimeException | Error failure) {
                        done.completeExceptionally(failure);
                    }
                });
        return done;
    }

    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        requireOpen();
        readConsistency.await(consistency, deadline);
        requireOpen();
        return reads.read(offset, deadline);
    }

    @Override
    public OffsetRange offsets() {
        requireOpen();
        readConsistency.awaitAcknowledged(Deadline.never());
        return records.offsets();
    }

    @Override
    public long offsetAt(Instant time) {
        requireOpen();
        readConsistency.awaitAcknowledged(Deadline.never());
        return records.offsetAt(time);
    }

    @Override
    public LogCursor follow(long offset) {
        requireOpen();
        return reads.follow(offset);
    }

    /// Calls `listener` once for each record from `offset` on, in order, as they are committed. The
    /// calls come on one thread, which the listener may block. They end when the listener fails or
    /// the registration is closed.
    public Consensus.Registration onCommit(long offset, Consumer<LogRecord> listener) {
        return CommitListener.start(follow(offset), listener);
    }

    /// What a node serves to remote clients: `view`, which is this log or wraps it. While this node
    /// is stalled, the result is unavailable for the records that only other nodes have.
    public CommitLog forClients(CommitLog view) {
        return forClients(view, () -> false);
    }

    /// The same, but it asks no other node while the caller knows that this one `isCurrent`.
    public CommitLog forClients(CommitLog view, BooleanSupplier isCurrent) {
        return new Standstill(records.mark(), others.unless(isCurrent)).guard(view);
    }

    /// The used fraction of the room for recent producers. At 1, a new producer must wait.
    public double producerUsage() {
        return producers.usage(RaftLogReader.nanos(config.clock().instant()));
    }

    /// The positions that consumers saved in the cluster.
    public Positions positions() {
        return positions;
    }

    /// The consensus below this log, to add and remove nodes.
    public Consensus<OffsetRange> consensus() {
        return consensus;
    }

    /// The voters, and which of them is the leader.
    public List<ServerInfo> nodes() {
        Leadership now = consensus.leadership();
        return consensus.nodes().stream()
                .map(node ->
                        new ServerInfo(
                                node.name(),
                                node.rpcAddress(),
                                now.leader()
                                        .map(ClusterNode::name)
                                        .equals(Optional.of(node.name()))))
                .toList();
    }

    /// The files of this node's log, oldest first. If records are read from Raft's log
    /// ([Engine#lendsLog]), their ranges are Raft's indexes; otherwise they are offsets.
    public List<SegmentInfo> segments() {
        requireOpen();
        return records.segments();
    }

    private void requireOpen() {
        if (closed.get()) {
            throw LogUnavailableException.closed();
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            watching.close();
            watch.close();
            forwarding.close();
            consensus.close();
            records.close();
        }
    }
}
