package proglog.topics.partition;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.consensus.Consensus;
import proglog.topics.transactions.Committed;
import proglog.topics.transactions.PartitionTransactions;

/// A cursor of a [CommittedLog]. It reads a record only after it has learned that the record is
/// committed. Not thread-safe.
final class CommittedCursor implements LogCursor {

    private static final int READ_THROUGH = 256; // a new cursor is cheaper than more records
    private static final Duration CHECK_PERIOD = Duration.ofSeconds(1);
    private static final Duration FUTURE = Duration.ofDays(365);
    private static final Committed NOTHING = new Committed(0, List.of());

    private final CommitLog log;
    private final PartitionTransactions transactions;
    private final Semaphore changes = new Semaphore(0);
    private final Consensus.Registration watch;
    private Committed known = NOTHING;
    private long compactedEnd; // when `known` was learned
    private long position; // the next record has this offset or a later one
    private LogCursor records;
    private long recordsPosition;

    /// @param watch registers what runs when there may be more records
    CommittedCursor(
            CommitLog log,
            PartitionTransactions transactions,
            Function<Runnable, Consensus.Registration> watch,
            long offset) {
        this.log = log;
        this.transactions = transactions;
        this.position = transactions.skipTrimmedAborts(offset);
        this.records = log.follow(position);
        this.recordsPosition = position;
        this.watch = watch.apply(this::wake);
    }

    // The permits of a client that does not read must not overflow.
    private void wake() {
        if (changes.availablePermits() == 0) {
            changes.release();
        }
    }

    @Override
    public LogRecord next() throws InterruptedException {
        while (true) {
            awaitCommitted();
            if (position != recordsPosition && !mayReadThrough()) {
                records.close();
                records = log.follow(position);
                recordsPosition = position;
            }
            LogRecord record = records.next();
            recordsPosition = record.offset() + 1;
            if (position < compactedEnd && transactions.compactedEnd() < compactedEnd) {
                known = NOTHING; // the record may be one of Raft's log
                continue;
            }
            position = Math.max(position, record.offset()); // compaction leaves gaps
            if (record.offset() == position
                    && position < known.end()
                    && known.abortedAt(position).isEmpty()) {
                position++;
                return record;
            }
        }
    }

    // A trim may have deleted the aborted records before the position.
    private boolean mayReadThrough() {
        return recordsPosition < position
                && position - recordsPosition <= READ_THROUGH
                && !transactions.isTrimmed(recordsPosition);
    }

    private void awaitCommitted() throws InterruptedException {
        while (!skipAborted()) {
            if (!changes.tryAcquire(CHECK_PERIOD.toNanos(), TimeUnit.NANOSECONDS)) {
                // A look at the end fails if the replica is closed, or has stalled.
                var _ = log.offsetAt(Instant.now().plus(FUTURE));
            }
        }
    }

    // Returns whether a committed record is at the position, or after a gap there.
    private boolean skipAborted() {
        while (true) {
            if (position >= known.end()) {
                compactedEnd = transactions.compactedEnd();
                // Markers may lie below the last stable offset, so the last record is the limit.
                known =
                        transactions
                                .committedFrom(position, compactedEnd)
                                .upTo(transactions.readableEnd());
            }
            if (position >= known.end()) {
                return false;
            }
            OffsetRange aborted = known.abortedAt(position).orElse(null);
            if (aborted == null) {
                return true;
            }
            position = aborted.next();
        }
    }

    @Override
    public boolean isReady() {
        try {
            return skipAborted();
        } catch (CommitLogException _) {
            return true; // next fails at once
        }
    }

    @Override
    public void close() {
        watch.close();
        records.close();
    }
}
