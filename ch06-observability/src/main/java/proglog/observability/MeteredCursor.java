package proglog.observability;

import proglog.CommitLogException;
import proglog.LogCursor;
import proglog.LogRecord;

/// A cursor that counts its records. Not thread-safe.
///
/// It adds up to 1024 records at once. Before it waits for the next record, it adds the rest: so
/// the count of a follower at the end of the log is exact.
final class MeteredCursor implements LogCursor {

    private static final int MAX_UNCOUNTED = 1024;

    private final LogCursor cursor;
    private final LogMeter metrics;
    private long records; // not counted yet
    private long bytes; // of these
    private boolean isClosed;

    MeteredCursor(LogCursor cursor, LogMeter metrics) {
        this.cursor = cursor;
        this.metrics = metrics;
        metrics.cursorOpened();
    }

    @Override
    public LogRecord next() throws InterruptedException {
        if (records == MAX_UNCOUNTED || (records > 0 && !cursor.isReady())) {
            count();
        }
        try {
            LogRecord found = cursor.next();
            records++;
            bytes += found.value().length();
            return found;
        } catch (CommitLogException failure) {
            metrics.failed("follow", failure);
            throw failure;
        }
    }

    @Override
    public boolean isReady() {
        return cursor.isReady();
    }

    private void count() {
        if (records > 0) {
            metrics.read(records, bytes);
            records = 0;
            bytes = 0;
        }
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            count();
            metrics.cursorClosed();
        }
        cursor.close();
    }
}
