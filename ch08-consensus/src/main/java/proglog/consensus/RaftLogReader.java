package proglog.consensus;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.storage.SegmentInfo;

/// Reads records from the engine's log, so that they are stored once. Thread-safe.
public final class RaftLogReader implements AppliedRecords {

    private final Optional<LogExtension> extension;
    private final ReadableOffsets readable = new ReadableOffsets(this::stored);
    private volatile Optional<CommandLog> commands = Optional.empty(); // set once, by attach
    private volatile First first = new First(-1, -1, 0); // any thread may replace it

    // The latest batch: the next read often wants another record of it.
    private volatile Optional<PlacedBatch> last = Optional.empty();

    // The offset of the log's first record, which is looked up when the first entry has changed.
    private record First(long epoch, long index, long offset) {}

    /// For a log without an extension.
    public RaftLogReader() {
        this(Optional.empty());
    }

    /// `extension` unpacks the batches that it has packed.
    public RaftLogReader(Optional<LogExtension> extension) {
        this.extension = extension;
    }

    @Override
    public void attach(Consensus<?> consensus) {
        CommandLog log = consensus.commands().orElseThrow();
        commands = Optional.of(log);
        log.onStored(_ -> readable.move());
        readable.move();
    }

    private long stored() {
        return commands.map(CommandLog::committedOffset).orElse(0L);
    }

    private CommandLog commands() {
        if (readable.mark().isClosed()) {
            throw LogUnavailableException.closed();
        }
        return commands.orElseThrow(() -> new LogUnavailableException("the log is starting"));
    }

    @Override
    public boolean keepsEveryCommand() {
        return true;
    }

    @Override
    public void apply(long index, OffsetRange offsets, BatchCommand batch) {}

    @Override
    public ReadableOffsets readable() {
        return readable;
    }

    @Override
    public void restored(long nextOffset) {
        readable.applied(nextOffset);
    }

    @Override
    public void sync() {}

    @Override
    public LogRecord read(long offset) {
        requireInside(offset);
        PlacedBatch batch = last.filter(one -> one.contains(offset)).orElseGet(() -> find(offset));
        last = Optional.of(batch);
        return batch.recordAt(offset);
    }

    // Entries below the mark are never replaced, so the epoch does not matter.
    private PlacedBatch find(long offset) {
        CommandLog log = commands();
        try {
            return PlacedBatch.holding(offset, log.read(log.indexOf(offset)), extension);
        } catch (OffsetOutOfRangeException _) { // the index: retention has deleted it meanwhile
            throw new OffsetOutOfRangeException(offset, offsets());
        }
    }

    private void requireInside(long offset) {
        OffsetRange range = offsets();
        if (!range.contains(offset)) {
            throw new OffsetOutOfRangeException(offset, range);
        }
    }

    @Override
    public OffsetRange offsets() {
        CommandLog log = commands();
        long next = readable.mark().next();
        return new OffsetRange(Math.min(firstOffset(log), next), next);
    }

    // The greatest number if the log is empty: then no record is readable.
    private long firstOffset(CommandLog log) {
        while (log.firstIndex() < log.nextIndex()) {
            First known = first;
            if (known.index() == log.firstIndex() && known.epoch() == log.epoch()) {
                return known.offset();
            }
            refreshFirst(log);
        }
        return Long.MAX_VALUE;
    }

    private void refreshFirst(CommandLog log) {
        long epoch = log.epoch();
        long index = log.firstIndex();
        offsetOf(log, index).ifPresent(offset -> first = new First(epoch, index, offset));
    }

    @Override
    public long offsetAt(Instant time) {
        OffsetRange range = offsets();
        return Math.clamp(offsetAt(commands(), time), range.first(), range.next());
    }

    // Meanwhile, Raft may truncate the end of the log, and retention its beginning. The caller
    // limits the result to the readable range.
    private static long offsetAt(CommandLog log, Instant time) {
        Optional<Long> found = Optional.empty();
        while (found.isEmpty()) {
            long index = log.indexAt(nanos(time));
            if (index >= log.nextIndex()) {
                return Long.MAX_VALUE;
            }
            found = offsetOf(log, index);
        }
        return found.get();
    }

    private static Optional<Long> offsetOf(CommandLog log, long index) {
        try {
            return Optional.of(log.firstOffset(index));
        } catch (OffsetOutOfRangeException _) { // the index: the log has changed meanwhile
            return Optional.empty();
        }
    }

    /// `time` in nanoseconds since 1970, limited to what a long can hold.
    public static long nanos(Instant time) {
        long seconds = Math.clamp(time.getEpochSecond(), -9_000_000_000L, 9_000_000_000L);
        return TimeUnit.SECONDS.toNanos(seconds) + time.getNano();
    }

    @Override
    public LogCursor follow(long offset) {
        OffsetRange range = offsets();
        if (offset < range.first()) {
            throw new OffsetOutOfRangeException(offset, range);
        }
        return new RaftLogCursor(commands(), this, extension, offset);
    }

    @Override
    public List<SegmentInfo> segments() {
        return commands().segments();
    }

    @Override
    public void close() {
        readable.close();
    }
}
