package proglog.cli.remote;

import java.util.function.LongFunction;
import proglog.LogCursor;
import proglog.OffsetRange;

/// Finds the last records of a log whose offsets may have gaps.
final class Tail {

    private Tail() {}

    /// The offset from which the last `records` records in `there` are read.
    ///
    /// It counts the records in a window that moves backwards. The window doubles to cross a gap,
    /// and is halved when it holds too many records.
    ///
    /// @param log opens a cursor at an offset
    static long start(LongFunction<LogCursor> log, OffsetRange there, long records)
            throws InterruptedException {
        long start = there.next();
        long missing = records;
        long width = records;
        while (missing > 0 && missing < start - there.first()) {
            var window = new OffsetRange(Math.max(there.first(), start - width), start);
            long found = count(log, window, missing + 1);
            if (found > missing) {
                width = Math.max(missing, window.size() / 2);
            } else {
                start = window.first();
                missing -= found;
                width *= 2;
            }
        }
        return missing > 0 ? there.first() : start;
    }

    private static long count(LongFunction<LogCursor> log, OffsetRange window, long limit)
            throws InterruptedException {
        try (LogCursor cursor = log.apply(window.first())) {
            long found = 0;
            long position = window.first();
            while (position < window.next() && found < limit) {
                position = cursor.next().offset() + 1;
                found += position <= window.next() ? 1 : 0;
            }
            return found;
        }
    }
}
