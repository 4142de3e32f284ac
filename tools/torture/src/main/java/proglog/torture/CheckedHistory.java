package proglog.torture;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import proglog.Bytes;
import proglog.LogRecord;

/// The history and the checker, for a tool that brings its own cluster, clients and faults. Appends
/// have one record, and logs have no append times. Times are nanoseconds since [#open]. For many
/// threads.
public final class CheckedHistory implements AutoCloseable {

    /// The lowest number of a writer. From it on, values have about 115 bytes on average.
    public static final int FIRST_WRITER = 10;

    private final History history;
    private final ObservedRecords observed = new ObservedRecords();
    private final Map<ValueId, Long> underWay = new ConcurrentHashMap<>(); // with their starts
    private final AtomicLong end = new AtomicLong();
    private final AtomicLong newestStart = new AtomicLong(-1); // of an acknowledged append
    private final AtomicLong begun = new AtomicLong(); // counts appends
    private volatile boolean hasContradiction;

    /// A client's append, with all its retries.
    @FunctionalInterface
    public interface Appender {

        /// Returns the offset of `value`. If it throws, the value may have been stored.
        long append(byte[] value) throws IOException, InterruptedException;
    }

    /// A broken promise.
    ///
    /// @param evidence what the checker has observed, in one line
    /// @param time when the operation that shows the violation began, if one does
    /// @param append the append that `evidence` is about, if any
    public record Finding(
            String promise, String evidence, OptionalLong time, Optional<Fate> append) {}

    /// What became of an append.
    ///
    /// @param record the beginning of its value
    /// @param offset where it was acknowledged, if it was
    /// @param places the offsets at which each node has the record
    /// @param atOffset what each node has at `offset`
    public record Fate(
            String record,
            int writer,
            long start,
            long end,
            OptionalLong offset,
            SortedMap<String, List<Long>> places,
            Map<String, String> atOffset) {}

    private CheckedHistory(History history) {
        this.history = history;
    }

    /// Creates a history that also writes to `file`.
    public static CheckedHistory open(Path file) throws IOException {
        return new CheckedHistory(History.open(file));
    }

    public long now() {
        return history.now();
    }

    /// Writes an event that is no operation of a client.
    public void note(String event) {
        history.note(event);
    }

    /// Has `appender` append the value with this `number` of `writer`, and records the outcome.
    public void append(int writer, int number, Appender appender)
            throws IOException, InterruptedException {
        ValueId id = new ValueId(writer, number, 0);
        long endBefore = end();
        long start = now();
        underWay.put(id, start);
        begun.incrementAndGet();
        Operation.Outcome outcome = new Operation.Outcome.Unknown();
        try {
            long offset = appender.append(id.value().toByteArray());
            outcome = new Operation.Outcome.Acknowledged(offset, Optional.empty());
        } finally {
            history.add(operation(id, start, outcome));
            underWay.remove(id);
        }
        if (outcome instanceof Operation.Outcome.Acknowledged(long offset, var _)) {
            if (offset < endBefore || offset >= begun.get()) {
                hasContradiction = true;
            }
            end.accumulateAndGet(offset + 1, Math::max);
            newestStart.accumulateAndGet(start, Math::max);
        }
    }

    private Operation.Append operation(ValueId id, long start, Operation.Outcome outcome) {
        return new Operation.Append(id.writer(), id.operation(), 1, true, 1, start, now(), outcome);
    }

    /// Records a linearizable read of an acknowledged `offset`. It began at `start`, and has just
    /// returned `value`; empty if `node` said that its log ends before that offset.
    public void read(String node, long offset, long start, Optional<byte[]> value) {
        var answer = value.isPresent() ? Operation.Answer.FOUND : Operation.Answer.MISSING;
        history.add(new Operation.Read(node, offset, start, now(), answer));
        value.ifPresentOrElse(
                found -> observed.note(node, record(offset, found)), () -> hasContradiction = true);
    }

    private static LogRecord record(long offset, byte[] value) {
        return new LogRecord(offset, Instant.EPOCH, Bytes.wrap(value));
    }

    /// One past the highest acknowledged offset.
    public long end() {
        return end.get();
    }

    /// Whether the responses alone show that a promise is broken. This is cheap, and finds less
    /// than [#check].
    public boolean hasContradiction() {
        return hasContradiction || !observed.differences().isEmpty();
    }

    /// Whether an append that began after `time` has been acknowledged.
    public boolean hasAcknowledgedSince(long time) {
        return newestStart.get() > time;
    }

    /// Checks the history against the complete `logs` of some nodes, by name. An append that has
    /// not returned counts as one of unknown outcome. Empty if no promise is broken.
    public List<Finding> check(SortedMap<String, List<byte[]>> logs) {
        List<Operation.Append> appends = new ArrayList<>();
        underWay.forEach(
                (id, start) -> appends.add(operation(id, start, new Operation.Outcome.Unknown())));
        appends.addAll(history.appends());
        List<FinalLog> finals = new ArrayList<>();
        Map<String, Long> lengths = new HashMap<>();
        logs.forEach((node, values) -> {
            finals.add(finalLog(node, values));
            lengths.put(node, (long) values.size());
        });
        List<Operation.Read> reads = history.reads();
        List<String> differences = observed.differences();
        Stream<Violation> violations =
                finals.stream()
                        .map(log ->
                                new Evidence(
                                        appends, reads, log, lengths, differences, observed.next()))
                        .flatMap(evidence -> Checker.check(evidence).stream());
        return Stream.concat(violations, Checker.checkReaders(differences).stream())
                .distinct()
                .map(violation -> finding(violation, appends, reads, finals))
                .toList();
    }

    private FinalLog finalLog(String node, List<byte[]> values) {
        List<FinalLog.Entry> entries = new ArrayList<>();
        for (byte[] value : values) {
            LogRecord record = record(entries.size(), value);
            observed.note(node, record);
            entries.add(FinalLog.Entry.of(record));
        }
        return new FinalLog(node, entries);
    }

    private static Finding finding(
            Violation violation,
            List<Operation.Append> appends,
            List<Operation.Read> reads,
            List<FinalLog> logs) {
        String evidence = violation.evidence();
        Optional<Operation.Append> append =
                ValueId.firstIn(evidence)
                        .flatMap(id ->
                                appends.stream().filter(one -> one.id(0).equals(id)).findAny());
        Stream<Operation.Read> stale =
                reads.stream()
                        .filter(read -> read.answer() == Operation.Answer.MISSING)
                        .filter(read -> evidence.startsWith(read.toString()));
        return new Finding(
                violation.promise(),
                evidence,
                Stream.<Operation>concat(append.stream(), stale)
                        .mapToLong(Operation::start)
                        .findFirst(),
                append.map(one -> fate(one, logs)));
    }

    private static Fate fate(Operation.Append append, List<FinalLog> logs) {
        ValueId id = append.id(0);
        OptionalLong offset =
                append.outcome() instanceof Operation.Outcome.Acknowledged(long at, var _)
                        ? OptionalLong.of(at)
                        : OptionalLong.empty();
        SortedMap<String, List<Long>> places = new TreeMap<>();
        Map<String, String> atOffset = new HashMap<>();
        for (FinalLog log : logs) {
            LongStream all = LongStream.range(0, log.entries().size());
            places.put(log.node(), all.filter(at -> log.has(id, at)).boxed().toList());
            offset.ifPresent(at -> atOffset.put(log.node(), log.at(at)));
        }
        return new Fate(
                id.toString(), id.writer(), append.start(), append.end(), offset, places, atOffset);
    }

    @Override
    public void close() throws IOException {
        history.close();
    }
}
