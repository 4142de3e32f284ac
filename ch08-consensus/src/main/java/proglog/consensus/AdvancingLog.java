package proglog.consensus;

import java.time.Instant;
import proglog.Appender;
import proglog.Batch;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;

/// The log of a node, which sends a reader away instead of letting it wait in a [Standstill].
/// Thread-safe.
record AdvancingLog(CommitLog log, Standstill standstill) implements CommitLog {

    @Override
    public OffsetRange append(Batch batch, Deadline deadline) {
        return log.append(batch, deadline);
    }

    @Override
    public Appender appender() {
        return log.appender();
    }

    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        try {
            return log.read(offset, consistency, deadline);
        } catch (OffsetOutOfRangeException outside) {
            // A majority has just confirmed that this node has all records.
            if (!consistency.equals(Consistency.LINEARIZABLE)) {
                standstill.requireNotMissing(offset);
            }
            throw outside;
        }
    }

    @Override
    public OffsetRange offsets() {
        return log.offsets();
    }

    @Override
    public long offsetAt(Instant time) {
        long offset = log.offsetAt(time);
        standstill.requireNotMissing(offset);
        return offset;
    }

    @Override
    public LogCursor follow(long offset) {
        return new AdvancingCursor(log.follow(offset), offset);
    }

    @Override
    public void close() {
        log.close();
    }

    /// Not thread-safe.
    private final class AdvancingCursor implements LogCursor {

        private final LogCursor cursor;
        private long offset; // of its next record

        AdvancingCursor(LogCursor cursor, long offset) {
            this.cursor = cursor;
            this.offset = offset;
        }

        @Override
        public LogRecord next() throws InterruptedException {
            standstill.awaitReadable(offset);
            LogRecord record = cursor.next();
            offset = record.offset() + 1;
            return record;
        }

        @Override
        public boolean isReady() {
            return cursor.isReady();
        }

        @Override
        public void close() {
            cursor.close();
        }
    }
}
