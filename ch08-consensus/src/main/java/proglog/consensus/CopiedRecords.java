package proglog.consensus;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Deadline;
import proglog.HighWaterMark;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.storage.SegmentInfo;
import proglog.storage.SegmentedLog;
import proglog.storage.SegmentedLogConfig;
import proglog.storage.SyncPolicy;

/// A copy of the records in a log of its own, for an engine whose log cannot be read. One thread
/// applies, many read.
///
/// Appends to the copy are not synced. Records that a crash takes from its end are in the engine's
/// log, and are applied again; batches that the copy still has are skipped. Records from before a
/// snapshot are fetched from other nodes.
public final class CopiedRecords implements AppliedRecords {

    private final SegmentedLog copy;
    private final MissingRecords missing;
    private final ReadableOffsets readable;
    private final AtomicReference<Instant> time; // of the records being appended

    private CopiedRecords(
            SegmentedLog copy, MissingRecords missing, AtomicReference<Instant> time) {
        this.copy = copy;
        this.missing = missing;
        this.time = time;
        this.readable = new ReadableOffsets(() -> copy.offsets().next());
    }

    /// Opens the copy of the node `self` in `directory`. `peers` gives access to the logs of other
    /// nodes.
    public static CopiedRecords open(
            Path directory,
            SegmentedLogConfig settings,
            String self,
            Function<ClusterNode, CommitLog> peers) {
        SegmentedLogConfig config = settings.withSync(SyncPolicy.ROLL);
        AtomicReference<Instant> time = new AtomicReference<>(Instant.EPOCH);
        SegmentedLog copy = SegmentedLog.open(directory, config, time::get);
        return new CopiedRecords(copy, new MissingRecords(self, copy, time, peers), time);
    }

    @Override
    public void attach(Consensus<?> consensus) {
        missing.attach(consensus);
        readable.move();
    }

    @Override
    public boolean keepsEveryCommand() {
        return false;
    }

    @Override
    public void apply(long index, OffsetRange offsets, BatchCommand batch) {
        missing.fetch(offsets.first());
        long next = copy.offsets().next();
        if (next < offsets.next()) {
            List<Bytes> values = batch.values();
            time.set(Instant.ofEpochSecond(0, batch.timeNanos()));
            copy.append(
                    Batch.of(values.subList((int) (next - offsets.first()), values.size())),
                    Deadline.never());
        }
    }

    @Override
    public ReadableOffsets readable() {
        return readable;
    }

    @Override
    public void restored(long nextOffset) {
        missing.restored(nextOffset);
        readable.applied(nextOffset);
    }

    @Override
    public void sync() {
        copy.sync();
    }

    @Override
    public LogRecord read(long offset) {
        OffsetRange range = offsets();
        if (!range.contains(offset)) {
            throw new OffsetOutOfRangeException(offset, range);
        }
        return copy.read(offset);
    }

    @Override
    public OffsetRange offsets() {
        long next = readable.mark().next();
        return new OffsetRange(Math.min(copy.offsets().first(), next), next);
    }

    @Override
    public long offsetAt(Instant time) {
        return Math.min(copy.offsetAt(time), readable.mark().next());
    }

    @Override
    public LogCursor follow(long offset) {
        return new ReadableCursor(readable.mark(), offset, copy.follow(offset));
    }

    @Override
    public List<SegmentInfo> segments() {
        return copy.segments();
    }

    @Override
    public void close() {
        readable.close();
        copy.close();
    }

    /// A cursor that waits until a record is readable. Not thread-safe.
    private static final class ReadableCursor implements LogCursor {

        private final HighWaterMark mark;
        private final LogCursor cursor;
        private long offset; // of the next record

        ReadableCursor(HighWaterMark mark, long offset, LogCursor cursor) {
            this.mark = mark;
            this.offset = offset;
            this.cursor = cursor;
        }

        @Override
        public LogRecord next() throws InterruptedException {
            mark.awaitReadable(offset);
            LogRecord record = cursor.next();
            offset = record.offset() + 1;
            return record;
        }

        @Override
        public boolean isReady() {
            return offset < mark.next() || mark.isClosed();
        }

        @Override
        public void close() {
            cursor.close();
        }
    }
}
