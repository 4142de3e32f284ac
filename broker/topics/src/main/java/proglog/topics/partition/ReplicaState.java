package proglog.topics.partition;

import com.google.common.primitives.Longs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.consensus.AppliedRecords;
import proglog.consensus.BatchView;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.LogExtension;
import proglog.consensus.jraft.LogCleaning;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.CleanupPolicy;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.catalogue.DiskAdmission;
import proglog.topics.catalogue.History;
import proglog.topics.groups.GroupStore;
import proglog.topics.transactions.Markers;
import proglog.topics.transactions.PartitionTransactions;
import proglog.topics.transactions.RecentAborts;
import proglog.topics.transactions.TransactionStore;
import proglog.topics.transactions.Trim;
import proglog.topics.v1.Marker;
import proglog.topics.v1.PartitionEntry;

/// The replicated state of a partition other than its records. By that state, the leader's
/// [Admission] checks each proposal. Thread-safe.
///
/// The [Sequences] of Kafka's producers and the [TimeIndex] are derived from the batches, and the
/// [PartitionTransactions] from batches and markers. Consumer groups and transactional ids have
/// commands of their own, and only one partition stores them. [CommandKind] lists the commands and
/// the sections of a snapshot.
///
/// ```text
///   snapshot:  | section 4 | the further sections, by their kind | the log's own state |
///   section 4: | the latest producers | time index | all producers | unused: 1 |
/// ```
///
/// Earlier versions read section 4 only up to the time index.
///
/// This class has no lock. Each part has its own lock, and holds it neither while it calls another
/// part nor while it calls Raft: a proposal may wait for the apply thread.
public final class ReplicaState implements LogExtension {

    private final DiskAdmission disk;
    private final Sequences sequences;
    private final History history;
    private final TimeIndex times = new TimeIndex(this::firstIndex);
    private final GroupStore.State groups = new GroupStore.State();
    private final TransactionStore transactionalIds =
            new TransactionStore(offsets -> groups.apply(ByteBuffer.wrap(offsets.toByteArray())));
    private final PartitionTransactions transactions =
            new PartitionTransactions(this::compactedEnd);
    private final RecentAborts aborts = new RecentAborts();
    private final Markers markers = new Markers(this::engine, transactions);
    private final ProposedEnd end = new ProposedEnd(transactions::recordsEnd);
    private final Admission admission;
    private final Set<Runnable> watchers = ConcurrentHashMap.newKeySet();
    private volatile Optional<Consensus<?>> engine = Optional.empty(); // set once, by started
    private volatile Optional<LogCleaning> cleaning = Optional.empty(); // set once, by started
    private volatile Optional<RetainedRecords> records = Optional.empty(); // set once, by records
    private volatile CleanupPolicy policy; // written by configure
    private volatile AgeClock ageClock = AgeClock.RUNNING; // the same
    private volatile long reachedMillis = Long.MAX_VALUE; // the same; later times expire nothing
    private volatile long trimmed; // written by trim

    public ReplicaState(PartitionEntry partition, DiskAdmission disk) {
        this.disk = disk;
        this.sequences = new Sequences(partition);
        this.admission = new Admission(this::engine, disk, sequences, transactions, markers, end);
        this.history = History.of(partition);
        this.policy = CleanupPolicy.of(partition, Long.MAX_VALUE);
    }

    @Override
    public boolean owns(byte kind) {
        return kind == CommandKind.PARTITION
                || kind == CommandKind.GROUPS
                || kind == CommandKind.ROSTERS
                || kind == CommandKind.TRIM
                || kind == CommandKind.MARKER
                || kind == CommandKind.EVICTION
                || kind == CommandKind.TRANSACTIONS;
    }

    @Override
    public void started(Consensus<?> started) {
        engine = Optional.of(started);
        cleaning = Optional.of(LogCleaning.of(started));
        trim(Trim.below(0));
    }

    @Override
    public AppliedRecords records(AppliedRecords stored) {
        records =
                Optional.of(
                        new RetainedRecords(
                                stored,
                                () -> cleaning.flatMap(LogCleaning::compacted),
                                () -> trimmed,
                                transactions::restored));
        return records();
    }

    RetainedRecords records() {
        return records.orElseThrow();
    }

    private long compactedEnd() {
        return records.map(RetainedRecords::compactedEnd).orElse(0L);
    }

    /// Puts the `chosen` policy in force, with the age limits that `clock` has at `millis`.
    public void configure(CleanupPolicy chosen, AgeClock clock, long millis) {
        sequences.use(clock);
        ageClock = clock;
        reachedMillis = millis;
        policy = chosen.by(clock, millis);
    }

    @Override
    public Duration ageLimit(Duration age, long endMillis) {
        return ageClock.limit(age, endMillis, reachedMillis);
    }

    @Override
    public CompletableFuture<OffsetRange> admit(
            long term, Bytes command, Function<Bytes, CompletableFuture<OffsetRange>> propose) {
        return admission.admit(term, command, reachedMillis, propose);
    }

    @Override
    public Optional<String> obstacle() {
        return disk.obstacle();
    }

    @Override
    public void apply(long index, Bytes command) {
        ByteBuffer content = CommandKind.content(command);
        switch (command.byteAt(0)) {
            case CommandKind.TRIM -> trim(TrimCommand.decode(content));
            case CommandKind.TRANSACTIONS -> transactionalIds.apply(content);
            case CommandKind.MARKER -> {
                aborts.applied(transactions.apply(content));
                wake();
            }
            case CommandKind.EVICTION ->
                    sequences.evict(Eviction.decode(content), inTransactions());
            case CommandKind.ROSTERS -> groups.applyRoster(content);
            default -> groups.apply(content);
        }
    }

    /// What a leader that lacks room for idempotent producers may evict at `millis`.
    public Optional<Eviction> eviction(long millis, OptionalInt key) {
        return sequences.eviction(millis, key, inTransactions());
    }

    // No retry may duplicate a record of an open transaction, however long that lasts.
    private Set<Long> inTransactions() {
        return transactions.open().stream()
                .map(open -> open.getBegin().getProducer().getId())
                .collect(Collectors.toSet());
    }

    // The engine applies entries while it is still starting, so two threads may call this method.
    // The method does not wait for Raft.
    private synchronized void trim(Trim trim) {
        transactions.trim(trim); // first, so that a reader that fails can ask what it has lost
        trimmed = Math.max(trimmed, trim.offset());
        cleaning.ifPresent(started -> started.trim(trimmed));
    }

    @Override
    public void applied(long index, Bytes command, OffsetRange offsets) {
        BatchView batch = BatchView.of(command).orElseThrow();
        long latest = batch.timeMillis();
        sequences.expire(Math.min(batch.timeMillis(), reachedMillis));
        if (BatchHeader.Codec.read(batch.first()) instanceof Stamp stamp) {
            latest = stamp.latest();
            if (stamp.producer() >= 0) {
                int holder = KafkaHeader.in(batch.first()).map(KafkaHeader::holder).orElse(0);
                sequences.applied(stamp, offsets, batch.timeMillis(), holder);
            }
        }
        times.add(index, offsets, command.length(), latest);
        Optional<Marker> marker = MarkerRecord.in(batch.first());
        if (marker.isPresent()) {
            transactions.applied(offsets.first(), marker.get());
            aborts.applied(marker.get());
        } else {
            transactions.applied(offsets, Admission.transactionalProducer(batch));
        }
        end.applied(index, batch.count()); // last, because a condition then trusts the transactions
        wake();
    }

    @Override
    public SortedMap<Byte, byte[]> snapshot() throws IOException {
        ByteArrayOutputStream partition = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(partition);
        sequences.writeLatestTo(out);
        times.writeTo(out);
        sequences.writeTo(out);
        out.writeBoolean(true);
        return new TreeMap<>(
                Map.of(
                        CommandKind.PARTITION,
                        partition.toByteArray(),
                        CommandKind.GROUPS,
                        groups.snapshot(),
                        CommandKind.ROSTERS,
                        groups.rosters().snapshot(),
                        CommandKind.MARKER,
                        transactions.snapshot(),
                        CommandKind.TRANSACTIONS,
                        transactionalIds.snapshot(),
                        CommandKind.TRIM,
                        trimmed == 0 ? new byte[0] : Longs.toByteArray(trimmed)));
    }

    @Override
    public void restore(Map<Byte, byte[]> sections) throws IOException {
        byte[] trim = sections.getOrDefault(CommandKind.TRIM, new byte[0]);
        long first = trim.length == 0 ? 0 : Longs.fromByteArray(trim);
        groups.restore(sections.getOrDefault(CommandKind.GROUPS, new byte[0]));
        groups.rosters().restore(sections.getOrDefault(CommandKind.ROSTERS, new byte[0]));
        transactions.restore(sections.getOrDefault(CommandKind.MARKER, new byte[0]), first);
        aborts.restored();
        transactionalIds.restore(sections.getOrDefault(CommandKind.TRANSACTIONS, new byte[0]));
        DataInputStream in =
                new DataInputStream(
                        new ByteArrayInputStream(
                                sections.getOrDefault(CommandKind.PARTITION, new byte[0])));
        if (in.available() > 0) {
            sequences.readLatestFrom(in);
            times.readFrom(in);
        }
        if (in.available() > 0) {
            sequences.readFrom(in);
        }
        trim(Trim.below(first));
    }

    @Override
    public List<Bytes> unpack(Bytes packed, int from) {
        return KafkaBatch.unpack(packed, from);
    }

    /// The engine itself. A proposal made through it bypasses the checks of [#admit].
    public Consensus<?> engine() {
        return engine.orElseThrow();
    }

    public LogCleaning cleaning() {
        return cleaning.orElseThrow();
    }

    public CleanupPolicy policy() {
        return policy;
    }

    public long trimmed() {
        return trimmed;
    }

    /// The append time of the last record on this disk, or the epoch if there is no record.
    public Instant lastAppend() {
        CommandLog log = engine().commands().orElseThrow();
        long last = log.nextIndex() - 1;
        return last < log.firstIndex()
                ? Instant.EPOCH
                : Instant.ofEpochSecond(0, log.read(last).timeNanos());
    }

    // The compacted part still holds records whose Raft entries were deleted.
    private long firstIndex() {
        return cleaning.map(
                        started -> {
                            long first = engine().commands().orElseThrow().firstIndex();
                            return started.compacted().isEmpty() ? first : 0;
                        })
                .orElse(0L);
    }

    public Sequences sequences() {
        return sequences;
    }

    public RecentAborts aborts() {
        return aborts;
    }

    PartitionTransactions transactions() {
        return transactions;
    }

    public Markers markers() {
        return markers;
    }

    public TransactionStore transactionalIds() {
        return transactionalIds;
    }

    public History history() {
        return history;
    }

    TimeIndex times() {
        return times;
    }

    public GroupStore.State groups() {
        return groups;
    }

    /// The watchers that [#wake] runs.
    Set<Runnable> watchers() {
        return watchers;
    }

    public void wake() {
        watchers.forEach(Runnable::run);
    }
}
