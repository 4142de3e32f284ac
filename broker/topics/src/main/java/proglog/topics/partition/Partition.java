package proglog.topics.partition;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import proglog.Appender;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.ConfirmedOffsets;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.Consensus;
import proglog.consensus.ReplicatedLog;
import proglog.observability.MeteredLog;
import proglog.observability.Telemetry;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.History;
import proglog.topics.catalogue.Holdings;
import proglog.topics.catalogue.TopicSettings;
import proglog.topics.transactions.PartitionTransactions;
import proglog.topics.v1.Marker;

/// This node's replica of a partition, and the only way to its records, as `UnifiedLog` is in
/// Kafka. Thread-safe.
///
/// ```text
///   append   TopicRules ──▶ Raft's leader: Admission ──▶ an entry on a majority
///   read     the compacted part, or Raft's entries ──▶ StoredBatch ──▶ a Reader
/// ```
///
/// Kafka's producers append a [KafkaBatch], and our own clients append envelopes. Each kind of
/// client reads both. As a [CommitLog], a partition's values are envelopes, also those of its
/// [MarkerRecord]s.
public final class Partition implements CommitLog {

    private static final Duration APPLYING = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(1);

    private final ReplicatedLog log;
    private final ReplicaState state;
    private final Supplier<TopicSettings> settings;
    private final StartOffset start;
    private final Traffic traffic;
    private final CommitLog metered;
    private final Takeover takeover;

    /// Takes the result of a [#read]. The last two methods return whether the reader wants more.
    public interface Reader {

        /// Whether the reader can use `kafkaBatch` as it is. Otherwise it gets envelopes.
        boolean understands(Bytes kafkaBatch);

        /// Takes a batch as its producer sent it. It may begin before the first wanted offset.
        boolean addBatch(OffsetRange offsets, Bytes kafkaBatch);

        /// Takes one record, whose value is an envelope.
        boolean addEnvelope(LogRecord record);
    }

    public Partition(
            ReplicatedLog log,
            ReplicaState state,
            Supplier<TopicSettings> settings,
            Telemetry telemetry) {
        this.settings = settings;
        this.log = log;
        this.traffic = new Traffic(telemetry.meter());
        this.metered = MeteredLog.over(log, telemetry, traffic);
        this.state = state;
        this.start = new StartOffset(state);
        this.takeover = new Takeover(log.consensus());
    }

    /// Checks a batch of a Kafka producer: its records, as [KafkaBatch#validate] does, and the
    /// rules of the topic. `faults` gets the reason and the index of each record that breaks a
    /// rule.
    public KafkaBatch validate(ByteBuffer sent, long maxWeight, ObjIntConsumer<String> faults) {
        TopicRules rules = rules();
        rules.requireFits(sent);
        KafkaBatch batch = KafkaBatch.validate(sent, maxWeight);
        rules.check(batch, faults);
        return batch;
    }

    /// Appends the batches of one client in order, without waiting for each commit.
    public final class Pipeline implements Appender {

        private final Appender raft = metered.appender();

        private Pipeline() {}

        /// Begins to append a batch from [#validate]. The caller gives up the batch's bytes.
        public Begun begin(KafkaBatch batch, Deadline deadline) {
            rules().stamp(batch);
            return batch.appendTo(raft, deadline);
        }

        @Override
        public Begun begin(Batch envelopes, Deadline deadline) {
            return raft.begin(rules().apply(envelopes), deadline);
        }

        @Override
        public Optional<Begun> tryBegin(Batch envelopes, Deadline deadline) {
            return raft.tryBegin(rules().apply(envelopes), deadline);
        }
    }

    @Override
    public Pipeline appender() {
        return new Pipeline();
    }

    @Override
    public OffsetRange append(Batch envelopes, Deadline deadline) {
        return metered.append(rules().apply(envelopes), deadline);
    }

    /// Appends `envelopes` only if the leader finds `condition` true.
    public OffsetRange appendIf(BatchHeader condition, Batch envelopes, Deadline deadline) {
        List<Bytes> stored = new ArrayList<>(rules().apply(envelopes).values());
        stored.set(0, BatchHeader.Codec.prepend(condition, stored.getFirst()));
        return metered.append(Batch.of(stored), deadline);
    }

    /// Ends a transaction with `marker`, which takes an offset unless the partition has it already.
    /// Returns when a majority has it. All nodes must read [ClusterFormat#MARKER_OFFSETS].
    public void end(Marker marker, Deadline deadline) {
        var _ = log.append(Batch.of(MarkerRecord.envelope(marker)), deadline);
    }

    private TopicRules rules() {
        return new TopicRules(settings());
    }

    /// Passes the records from the first of the committed `offsets` on to `reader`. It may stop
    /// early, where the form of the records changes; the caller then reads again. What `reader`
    /// gets may be in heap buffers that `memory` lends, given their size.
    public void read(OffsetRange offsets, Reader reader, IntFunction<ByteBuffer> memory) {
        new PartitionReads(log).read(offsets, compactedEnd(), reader, memory);
    }

    /// The first record among the committed `offsets` that is `wanted`. Its value is an envelope.
    public Optional<LogRecord> find(OffsetRange offsets, Predicate<LogRecord> wanted) {
        return new PartitionReads(log).find(offsets, wanted);
    }

    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        return metered.read(offset, consistency, deadline);
    }

    @Override
    public LogCursor follow(long offset) {
        return metered.follow(offset);
    }

    /// Counts records of a [#read] that a client has got.
    public void countRead(long records, long bytes) {
        traffic.read(records, bytes);
    }

    @Override
    public OffsetRange offsets() {
        return log.offsets();
    }

    @Override
    public long offsetAt(Instant time) {
        return log.offsetAt(time);
    }

    /// Deletes the records below `offset`, or all records, if this node leads. Returns the
    /// remaining offsets when a majority has stored that; the replicas free their disks soon after.
    /// Fails with [OffsetOutOfRangeException] beyond the end of the log, and with an
    /// `IllegalArgumentException` if the partition may not be trimmed.
    public OffsetRange trim(OptionalLong offset, Deadline deadline) {
        start.requireMayTrim(settings());
        long term = log.consensus().leadership().term();
        OffsetRange held = ConfirmedOffsets.of(log, deadline);
        long first = offset.orElse(held.next());
        if (first < 0 || first > held.next()) {
            throw new OffsetOutOfRangeException(first, held);
        }
        start.raise(term, first, deadline);
        return log.offsets();
    }

    public StartOffset start() {
        return start;
    }

    /// Its offsets, if this node leads. No later leader has a lower first or next offset.
    public OffsetRange confirmedOffsets(Deadline deadline) {
        return start.confirm(ConfirmedOffsets.of(log, deadline), deadline);
    }

    /// The present settings of its topic.
    TopicSettings settings() {
        return settings.get();
    }

    /// The `max.message.bytes` that was chosen for its topic, or else `Long.MAX_VALUE`.
    public long maxMessageBytes() {
        return settings().maxMessageBytes();
    }

    /// The value of the topic's numeric setting `name`, which is not a limit of the retention.
    public long setting(String name) {
        return settings().number(name);
    }

    /// The `compression.type` of its topic.
    public String compressionType() {
        return settings().text("compression.type");
    }

    /// Whether its topic has `message.timestamp.type=LogAppendTime`.
    public boolean usesAppendTime() {
        return settings().usesAppendTime();
    }

    /// The timestamp of the committed batch that begins at `offset`, and has the time of its
    /// append.
    public long appendMillis(long offset) {
        return state.times()
                .recent()
                .of(offset)
                .orElseGet(() -> log.read(offset).appendedAt().toEpochMilli());
    }

    public Traffic traffic() {
        return traffic;
    }

    /// The parts of the log, in order, in which records with a timestamp of `millis` or later are.
    /// Retention may have deleted them.
    public List<OffsetRange> spansFrom(long millis) {
        return state.times().from(millis);
    }

    /// The parts of the log, each with the greatest timestamp that was ever appended to it.
    public Map<OffsetRange, Long> timestampBounds() {
        return state.times().bounds();
    }

    /// The idempotent producers that have appended most recently.
    public List<ActiveProducer> producers() {
        return ActiveProducer.latestOf(state.sequences());
    }

    /// Its open transactions, and which records are committed.
    public PartitionTransactions transactions() {
        return state.transactions();
    }

    /// The same, once they have seen the offsets `held`. The log shows a batch a moment earlier.
    PartitionTransactions transactionsOf(OffsetRange held) {
        if (!Deadline.after(APPLYING).poll(PAUSE, () -> transactions().hasApplied(held))) {
            throw new LogUnavailableException("the replica is still applying its records");
        }
        return transactions();
    }

    /// Where the partition was truncated.
    public History history() {
        return state.history();
    }

    /// The memory in which the replica remembers producers at the time `millis`.
    public Holdings producerHoldings(long millis) {
        return state.sequences().holdings(millis);
    }

    /// Whether this replica leads its Raft group.
    public boolean leads() {
        return log.consensus().leadership().isSelf();
    }

    /// The same, after a bounded wait for a replica that has just been elected.
    public boolean awaitLeadership() {
        return takeover.await();
    }

    /// How many replicas vote.
    public int voters() {
        return log.consensus().nodes().size();
    }

    /// Counts the replicas that have synced the committed record at `offset`, on each call.
    public IntSupplier replicasWith(long offset) {
        return new SyncedReplicas(log.consensus(), offset);
    }

    /// Runs `watcher` when there may be more records or another leader. It must not block.
    public Consensus.Registration watch(Runnable watcher) {
        state.watchers().add(watcher);
        return () -> state.watchers().remove(watcher);
    }

    /// Does nothing: the node closes its replicas.
    @Override
    public void close() {}

    /// The replicated log below this partition, which applies no rule of the topic.
    public ReplicatedLog log() {
        return log;
    }

    /// The offset below which records are compacted.
    public long compactedEnd() {
        return state.records().compactedEnd();
    }
}
