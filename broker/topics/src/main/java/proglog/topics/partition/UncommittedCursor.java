package proglog.topics.partition;

import org.jspecify.annotations.Nullable;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.topics.transactions.PartitionTransactions;

/// A cursor of an [UncommittedLog]. To know whether it is ready, it reads one record ahead. Not
/// thread-safe.
final class UncommittedCursor implements LogCursor {

    private final CommitLog log;
    private final PartitionTransactions transactions;
    private LogCursor records;
    private long position; // of `records`
    private @Nullable LogRecord ahead;
    private @Nullable CommitLogException failure; // of the read ahead

    UncommittedCursor(CommitLog log, PartitionTransactions transactions, long offset) {
        this.log = log;
        this.transactions = transactions;
        this.position = transactions.skipTrimmedMarkers(offset);
        this.records = log.follow(position);
    }

    @Override
    public LogRecord next() throws InterruptedException {
        if (failure != null) {
            throw failure;
        }
        while (ahead == null) {
            readAhead();
        }
        LogRecord record = ahead;
        ahead = null;
        return record;
    }

    private void readAhead() throws InterruptedException {
        try {
            LogRecord record = records.next();
            position = record.offset() + 1;
            ahead = MarkerRecord.is(record) ? null : record;
        } catch (OffsetOutOfRangeException deleted) {
            long retained = transactions.skipTrimmedMarkers(position);
            if (retained == position) {
                throw deleted;
            }
            records.close();
            records = log.follow(retained);
            position = retained;
        }
    }

    @Override
    public boolean isReady() {
        try {
            while (ahead == null && failure == null && records.isReady()) {
                readAhead();
            }
        } catch (CommitLogException failed) {
            failure = failed;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return ahead != null || failure != null;
    }

    @Override
    public void close() {
        records.close();
    }
}
