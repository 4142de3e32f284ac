package proglog.named;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusStats.Role;
import proglog.consensus.ReplicatedLog;
import proglog.observability.MeteredLog;
import proglog.observability.Telemetry;

/// This node's replica of a log, as Kafka's port uses it. Thread-safe.
public final class Partition {

    private static final Duration TAKEOVER = Duration.ofSeconds(5);
    private static final Duration POLL_PERIOD = Duration.ofMillis(5);

    private final ReplicatedLog log;
    private final ReplicaState state;

    private final Supplier<TopicSettings> settings;
    private final IntPredicate allReadFormat;
    private final StartOffset start;
    private final Traffic traffic;
    private final CommitLog metered;
    private long takeoverTerm = -1; // guarded by this, as the next
    private Deadline takeover = Deadline.never();

    /// Why a leader rejects a batch with a [Stamp].
    public enum Refusal {
        /// The batch before it is not stored.
        GAP("the producer's batch does not follow its last one"),
        /// The same producer has appended with a later epoch.
        OLD_EPOCH("the producer has a later epoch"),
        /// The producer is unknown, and may still retry an earlier batch; see [FirstBatches].
        FORGOTTEN("the log does not remember the producer");

        private final String text;

        Refusal(String text) {
            this.text = text;
        }

        private Rejection rejection() {
            return new Rejection("PRODUCER_" + name(), text);
        }

        IllegalArgumentException exception() {
            return rejection().exception();
        }

        /// What an append has failed with, on this node or on the leader.
        public static Optional<Refusal> of(IllegalArgumentException failure) {
            return Arrays.stream(values()).filter(one -> one.rejection().caused(failure)).findAny();
        }
    }

    Partition(
            ReplicatedLog log,
            ReplicaState state,
            IntPredicate allReadFormat,
            Supplier<TopicSettings> settings,
            Telemetry telemetry) {
        this.settings = settings;

        this.allReadFormat = allReadFormat;
        this.log = log;
        this.traffic = new Traffic(telemetry.meter());
        this.metered = MeteredLog.over(log, telemetry, traffic);
        this.state = state;
        this.start = new StartOffset(state, () -> allReadFormat.test(LogFormat.SETTINGS));
    }

    /// Its records. Their values are envelopes.
    public ReplicatedLog log() {
        return log;
    }

    /// Where the log was truncated.
    public History history() {
        return state.history();
    }

    /// The memory in which the replica remembers producers at the time `millis`.
    long producerBytes(long millis) {
        return state.sequences().bytes(millis);
    }

    /// The same records, whose appends and reads count in the metrics. The caller does not close
    /// it.
    public CommitLog metered() {
        return metered;
    }

    /// Counts records that a client got from [#log].
    public void countRead(long records, long bytes) {
        traffic.read(records, bytes);
    }

    /// Whether a [KafkaBatch] may be stored as it was sent: all nodes read that, or the log has one
    /// already.
    public boolean takesKafkaBatches() {
        return state.hasKafkaBatches() || allReadFormat.test(LogFormat.KAFKA_BATCHES);
    }

    /// Whether each new record needs a key.
    public boolean isCompacted() {
        return settings().compacts();
    }

    /// The offset below which records are compacted, and so must be read through [#log].
    public long compactedEnd() {
        return state.records().compactedEnd();
    }

    /// Deletes the records below `offset`, or all records, if this node leads. Returns the
    /// remaining offsets when a majority has stored that; the replicas free their disks soon after.
    /// Fails with [OffsetOutOfRangeException] beyond the end of the log, and with an
    /// `IllegalArgumentException` if the log may not be trimmed.
    public OffsetRange trim(OptionalLong offset, Deadline deadline) {
        if (settings().compacts() && !settings().deletes()) {
            throw new IllegalArgumentException(
                    "the log keeps the latest record of each key: set cleanup.policy=compact,delete"
                            + " to trim it");
        }
        if (!start.isReplicated()) {
            throw new IllegalArgumentException(
                    "a node is of an earlier version, or has not been seen: upgrade and start all"
                            + " nodes to trim a log");
        }
        long term = log.consensus().leadership().term();
        OffsetRange held = confirmedOffsets(log, deadline);
        long first = offset.orElse(held.next());
        if (first < 0 || first > held.next()) {
            throw new OffsetOutOfRangeException(first, held);
        }
        start.raise(term, first, deadline);
        return log.offsets();
    }

    StartOffset start() {
        return start;
    }

    /// Its offsets, if this node leads. No later leader has a lower first or next offset.
    public OffsetRange confirmedOffsets(Deadline deadline) {
        return start.confirm(confirmedOffsets(log, deadline), deadline);
    }

    /// The offsets of `log`, with every record that was acknowledged before this call. A replica's
    /// own offsets may be stale, so this makes a linearizable read past the end.
    public static OffsetRange confirmedOffsets(CommitLog log, Deadline deadline) {
        try {
            var _ = log.read(Long.MAX_VALUE - 1, Consistency.LINEARIZABLE, deadline);
            return log.offsets();
        } catch (OffsetOutOfRangeException pastEnd) {
            return pastEnd.range();
        }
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

    /// When its topic, which was created on first use, first got more partitions; or 0.
    public long grownMillis() {
        return settings().log().getGrownMillis();
    }

    /// The timestamp of the committed batch that begins at `offset`, and has the time of its
    /// append.
    public long appendMillis(long offset) {
        return state.times()
                .recent()
                .of(offset)
                .orElseGet(() -> log.read(offset).appendedAt().toEpochMilli());
    }

    Traffic traffic() {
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

    /// Whether the log has a recent batch of `producer`.
    public boolean remembers(long producer) {
        return state.sequences().remembers(producer);
    }

    /// The idempotent producers that have appended most recently.
    public List<ActiveProducer> producers() {
        return ActiveProducer.latestOf(state.sequences());
    }

    /// Whether this replica leads. One that has just been elected must first apply the entries of
    /// earlier leaders; callers wait for that, but only for [#TAKEOVER] in each term.
    boolean awaitLeadership() {
        Consensus<?> raft = log.consensus();
        BooleanSupplier isSettled =
                () -> raft.leadership().isSelf() || raft.stats().role() != Role.LEADER;
        if (!isSettled.getAsBoolean()) {
            var _ = takeover(raft.stats().term()).poll(POLL_PERIOD, isSettled);
        }
        return raft.leadership().isSelf();
    }

    private synchronized Deadline takeover(long term) {
        if (term != takeoverTerm) {
            takeoverTerm = term;
            takeover = Deadline.after(TAKEOVER);
        }
        return takeover;
    }

    /// Runs `watcher` when there may be more records or another leader. It must not block.
    public Consensus.Registration watch(Runnable watcher) {
        state.watchers().add(watcher);
        return () -> state.watchers().remove(watcher);
    }
}
