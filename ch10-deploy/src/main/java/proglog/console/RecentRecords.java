package proglog.console;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.grpc.cli.ShownRecord;

/// Caches the last records of a log for the page. Thread-safe.
///
/// Each record is read once, within a limit of bytes per update, so that an open page costs a busy
/// log no more than another reader.
final class RecentRecords {

    private static final int RECORDS = 10;
    private static final int SHOWN_BYTES = 160;
    private static final long BUDGET_BYTES = 4L * 1024 * 1024;

    private final CommitLog log;
    private final Deque<RecordView> last = new ArrayDeque<>(); // guarded by this

    RecentRecords(CommitLog log) {
        this.log = log;
    }

    /// The last records, the newest first. If the log cannot be read, returns the last known ones.
    synchronized List<RecordView> now() {
        try {
            OffsetRange range = log.offsets();
            last.removeIf(record -> !range.contains(record.offset()));
            readOn(range);
        } catch (CommitLogException _) {
            // the log is closed, or retention deleted the records first
        }
        return List.copyOf(last);
    }

    private void readOn(OffsetRange range) {
        long newest = last.isEmpty() ? -1 : last.getFirst().offset();
        long lowest = Math.max(Math.max(range.first(), range.next() - RECORDS), newest + 1);
        Deque<RecordView> read = new ArrayDeque<>();
        long bytes = 0;
        for (long offset = range.next() - 1; offset >= lowest && bytes < BUDGET_BYTES; offset--) {
            LogRecord record = log.read(offset);
            bytes += record.value().length();
            read.addLast(RecordView.of(ShownRecord.of(record), SHOWN_BYTES));
        }
        if (!read.isEmpty() && read.getLast().offset() != newest + 1) {
            last.clear(); // otherwise there would be a gap
        }
        read.descendingIterator().forEachRemaining(last::addFirst);
        while (last.size() > RECORDS) {
            last.removeLast();
        }
    }
}
