package proglog.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import proglog.CommitLog;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;

/// Reads a log from an offset towards its start. Not thread-safe.
///
/// A log can only be read forwards, so the reader takes one window of offsets after the other. The
/// window grows while it holds few bytes. A gap that compaction has left is crossed by a binary
/// search, so the work depends on the number of records and not on the distance between them.
final class BackwardReader {

    private static final int WINDOW_BYTES = 1024 * 1024;
    private static final int RECORD_OVERHEAD_BYTES = 64;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final CommitLog log;
    private long first;
    private long end; // the records from here on have been returned
    private long window;

    /// Reads the records below the offset `before`, beginning with `window` offsets.
    BackwardReader(CommitLog log, long before, int window) {
        OffsetRange offsets = log.offsets();
        this.log = log;
        this.first = offsets.first();
        this.end = Math.min(before, offsets.next());
        this.window = window;
    }

    /// Whether the reader has reached the start of the log.
    boolean isDone() {
        return end <= first;
    }

    /// The next older records, newest first. Empty only at the start of the log.
    List<LogRecord> previous() {
        while (!isDone()) {
            window = Math.clamp(window, 1, end - first);
            long from = end - window;
            try {
                List<LogRecord> records = readWindow(from);
                if (!records.isEmpty()) {
                    return records.reversed();
                }
            } catch (OffsetOutOfRangeException deleted) { // by retention, meanwhile
                first = Math.max(from + 1, deleted.range().first());
            }
        }
        return List.of();
    }

    // Returns nothing if the window was too large or empty, and has then chosen a better one.
    private List<LogRecord> readWindow(long from) {
        List<LogRecord> records = new ArrayList<>();
        long bytes = 0;
        try (LogCursor cursor = log.follow(from)) {
            for (long at = from; at < end; ) {
                if (bytes > WINDOW_BYTES) {
                    window = Math.min(window, at - records.getFirst().offset()) / 2;
                    return List.of();
                }
                LogRecord record = next(cursor);
                at = record.offset() + 1;
                if (at <= end) {
                    records.add(record);
                    bytes += record.value().length() + RECORD_OVERHEAD_BYTES;
                }
            }
        }
        end = records.isEmpty() ? startOfGap(from) : from;
        window = Math.max(from - end, bytes < WINDOW_BYTES / 2 ? 2 * window : window);
        return List.copyOf(records);
    }

    // One past the last record below `offset`.
    private long startOfGap(long offset) {
        long low = first;
        long high = offset;
        while (low < high) {
            long middle = (low + high) >>> 1;
            long existing = firstFrom(middle);
            if (existing >= middle && existing < high) {
                low = existing + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private long firstFrom(long offset) {
        try {
            return log.read(offset).offset();
        } catch (OffsetOutOfRangeException gap) {
            return gap.range().first();
        }
    }

    /// The next record of a `cursor` that is before the end of its log.
    static LogRecord next(LogCursor cursor) {
        try {
            return cursor.poll(TIMEOUT)
                    .orElseThrow(() -> new LogUnavailableException("the replica does not respond"));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw LogUnavailableException.closed();
        }
    }
}
