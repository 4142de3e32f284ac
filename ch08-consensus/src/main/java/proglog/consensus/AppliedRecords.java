package proglog.consensus;

import java.time.Instant;
import java.util.List;
import proglog.HighWaterMark;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.storage.SegmentInfo;

/// The applied records of this node: where they are stored, and up to which offset they can be
/// read. One thread applies, many read.
public interface AppliedRecords extends AutoCloseable {

    /// Gives access to the log and the voters of `consensus`. Until then nothing can be read.
    void attach(Consensus<?> consensus);

    /// Whether a retried batch gets offsets of its own. It does if records are read from the
    /// engine's log, which has each copy.
    boolean keepsEveryCommand();

    /// Stores the records of `batch` at `offsets`, unless the engine's log has them.
    void apply(long index, OffsetRange offsets, BatchCommand batch);

    /// How far this node's records can be read.
    ReadableOffsets readable();

    /// Everything below `nextOffset` has been applied.
    default void applied(long nextOffset) {
        readable().applied(nextOffset);
    }

    /// A snapshot whose next offset is `nextOffset` was restored.
    void restored(long nextOffset);

    /// Syncs the stored records.
    void sync();

    /// The offset up to which records can be read; threads can wait for it to advance.
    default HighWaterMark mark() {
        return readable().mark();
    }

    /// Runs `action` as soon as this node can read everything below `nextOffset`.
    default void whenReadable(long nextOffset, Runnable action) {
        readable().whenReadable(nextOffset, action);
    }

    /// Runs all waiting actions, although their records cannot be read yet.
    default void releaseWaiting() {
        readable().release();
    }

    LogRecord read(long offset);

    OffsetRange offsets();

    long offsetAt(Instant time);

    LogCursor follow(long offset);

    /// The files of the records, oldest first.
    List<SegmentInfo> segments();

    @Override
    void close();
}
