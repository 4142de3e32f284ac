package proglog.topics.partition;

import java.time.Instant;
import proglog.Batch;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;

/// The committed records of a replica, for reading. Thread-safe. It does not close `log`.
///
/// ```text
///   offset    0  1  2  3  4  5  6      c: committed   a: aborted   ?: undecided
///   log       c  a  c  a  a  ?  c
///   view      c     c                  offsets() is [0, 3); the last stable offset is 5
/// ```
///
/// Aborted records are gaps, as markers are. The view ends after its last record, and not at the
/// last stable offset, so a client that reads up to the end waits for nothing. It begins in a gap
/// if the last deleted records were aborted, so a client that stands there can go on.
///
/// @param log the [UncommittedLog] of `partition`, in the form that the client wants
public record CommittedLog(CommitLog log, Partition partition) implements CommitLog {

    private static final long PAST_END = Long.MAX_VALUE - 1;

    @Override
    public OffsetRange append(Batch batch, Deadline deadline) {
        throw new IllegalArgumentException("read_committed is for reads: append without it");
    }

    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        OffsetRange there = committed(held(consistency, deadline));
        if (!there.contains(offset)) {
            throw outOfRange(offset, there);
        }
        long compactedEnd = partition.compactedEnd();
        var aborted =
                partition.transactions().committedFrom(offset, compactedEnd).abortedAt(offset);
        if (aborted.isPresent()) {
            throw outOfRange(offset, new OffsetRange(aborted.get().next(), there.next()));
        }
        LogRecord record = readWithin(offset, there, deadline);
        if (partition.compactedEnd() < compactedEnd) {
            throw new LogUnavailableException("the compacted records were deleted meanwhile");
        }
        return record;
    }

    private LogRecord readWithin(long offset, OffsetRange there, Deadline deadline) {
        try {
            return log.read(offset, Consistency.LOCAL, deadline);
        } catch (OffsetOutOfRangeException gap) {
            long first = gap.range().first();
            throw new OffsetOutOfRangeException(
                    offset, new OffsetRange(first, Math.max(first, there.next())));
        }
    }

    // Such a read does not reach `log`, which counts the other failures.
    private OffsetOutOfRangeException outOfRange(long offset, OffsetRange there) {
        var failure = new OffsetOutOfRangeException(offset, there);
        partition.traffic().failed("read", failure);
        return failure;
    }

    private OffsetRange held(Consistency consistency, Deadline deadline) {
        try {
            var _ = partition.log().read(PAST_END, consistency, deadline);
            return partition.offsets();
        } catch (OffsetOutOfRangeException pastEnd) {
            return pastEnd.range();
        }
    }

    @Override
    public OffsetRange offsets() {
        return committed(partition.offsets());
    }

    private OffsetRange committed(OffsetRange held) {
        return partition.transactionsOf(held).readable(held);
    }

    /// The result may be an aborted or undecided record, at which a cursor can begin.
    @Override
    public long offsetAt(Instant time) {
        return log.offsetAt(time);
    }

    @Override
    public LogCursor follow(long offset) {
        return new CommittedCursor(log, partition.transactions(), partition::watch, offset);
    }

    @Override
    public void close() {}
}
