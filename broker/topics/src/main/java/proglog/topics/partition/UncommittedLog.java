package proglog.topics.partition;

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

/// The records of a replica as our own clients see them with `read_uncommitted`: all but the
/// markers. Thread-safe. It does not close `log`.
///
/// ```text
///   offset    0  1  2  3  4  5      r: a record   m: a marker
///   log       r  r  m  r  m  m
///   view      r  r     r            offsets() is [0, 4)
/// ```
///
/// Markers are gaps, as after compaction. The view ends after its last record, so a client that
/// reads up to the end waits for nothing. It begins in a gap if a trim has deleted markers last, so
/// a client that stands there can go on.
///
/// @param log the envelopes of `partition`
public record UncommittedLog(CommitLog log, Partition partition) implements CommitLog {

    @Override
    public OffsetRange append(Batch batch, Deadline deadline) {
        return log.append(batch, deadline);
    }

    @Override
    public Appender appender() {
        return log.appender();
    }

    /// In a gap it fails with a range that begins at the next record.
    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        try {
            LogRecord record = log.read(offset, consistency, deadline);
            if (!MarkerRecord.is(record)) {
                return record;
            }
        } catch (OffsetOutOfRangeException outside) {
            if (offset >= outside.range().next()) {
                throw new OffsetOutOfRangeException(offset, shown(outside.range()));
            }
        }
        OffsetRange there = offsets();
        throw new OffsetOutOfRangeException(
                offset,
                there.contains(offset)
                        ? new OffsetRange(endOfGap(offset, there.next(), deadline), there.next())
                        : there);
    }

    private long endOfGap(long offset, long end, Deadline deadline) {
        long at = offset;
        while (at < end) {
            try {
                if (!MarkerRecord.is(partition.log().read(at, Consistency.LOCAL, deadline))) {
                    break;
                }
                at++;
            } catch (OffsetOutOfRangeException gap) {
                at = Math.max(at + 1, gap.range().first());
            }
        }
        return Math.min(at, end);
    }

    @Override
    public OffsetRange offsets() {
        return shown(log.offsets());
    }

    /// The offsets of this view, if the replica holds the offsets `held`.
    public OffsetRange shown(OffsetRange held) {
        return partition.transactionsOf(held).withoutMarkers(held);
    }

    /// The result may be a marker, at which a cursor can begin.
    @Override
    public long offsetAt(Instant time) {
        return Math.min(log.offsetAt(time), offsets().next());
    }

    @Override
    public LogCursor follow(long offset) {
        return new UncommittedCursor(log, partition.transactions(), offset);
    }

    @Override
    public void close() {}
}
