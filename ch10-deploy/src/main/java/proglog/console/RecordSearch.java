package proglog.console;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.grpc.cli.LogPlace;
import proglog.grpc.cli.ShownRecord;

/// Looks for records in a part of a log. Thread-safe.
///
/// A search ends after a second, so that it keeps no thread of the log busy for a page that has
/// been closed. A page that wants more continues where it ended.
record RecordSearch(CommitLog log, Function<LogRecord, ShownRecord> shown) {

    private static final Duration FRESH_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SEARCH_TIME = Duration.ofSeconds(1);
    private static final long MAX_BYTES = 8L * 1024 * 1024;

    /// The records that a search has found.
    ///
    /// @param records the records, in their order
    /// @param end one past the last offset that was looked at
    /// @param until where the search ends if it is continued
    record Found(List<LogRecord> records, long end, long until) {}

    /// The first records that `query` describes. Throws an `IllegalArgumentException` if it begins
    /// or ends at no place.
    Found find(RecordQuery query) {
        if (query.isFresh()) {
            awaitAcknowledged();
        }
        long from = LogPlace.find(query.from(), log, query.zone());
        long before = LogPlace.find(query.before(), log, query.zone());
        OffsetRange there = log.offsets();
        if (LogPlace.isOffset(query.from()) && !there.contains(from) && query.count() > 0) {
            throw new OffsetOutOfRangeException(from, there);
        }
        long end = Math.min(before, there.next());
        return end <= from ? new Found(List.of(), from, from) : search(query, from, end);
    }

    // The log has no call for this alone. The first record is as good as any.
    private void awaitAcknowledged() {
        try {
            var _ =
                    log.read(
                            log.offsets().first(),
                            Consistency.LINEARIZABLE,
                            Deadline.after(FRESH_TIMEOUT));
        } catch (OffsetOutOfRangeException _) {
            // there is no record, or retention has just deleted it
        }
    }

    private Found search(RecordQuery query, long from, long end) {
        Deadline deadline = Deadline.after(SEARCH_TIME);
        List<LogRecord> found = new ArrayList<>();
        long bytes = 0;
        long offset = from;
        try (LogCursor records = log.follow(from)) {
            while (offset < end
                    && found.size() < query.count()
                    && bytes < MAX_BYTES
                    && !deadline.hasPassed()) {
                LogRecord record = BackwardReader.next(records);
                // In a compacted log, the next record may lie far ahead, even beyond the end.
                if (record.offset() < end && matches(shown.apply(record), query.contains())) {
                    found.add(record);
                    bytes += record.value().length();
                }
                offset = Math.min(record.offset() + 1, end);
            }
        }
        return new Found(found, offset, end);
    }

    private static boolean matches(ShownRecord record, Bytes part) {
        return contains(record.record().value(), part)
                || record.key().filter(key -> contains(key, part)).isPresent();
    }

    // Knuth, Morris and Pratt: the time grows with the sum of the two lengths, not their product.
    static boolean contains(Bytes value, Bytes part) {
        int[] borders = new int[part.length()];
        for (int at = 1; at < part.length(); at++) {
            borders[at] = matched(part, borders, borders[at - 1], part.byteAt(at));
        }
        int same = 0;
        for (int at = 0; at < value.length() && same < part.length(); at++) {
            same = matched(part, borders, same, value.byteAt(at));
        }
        return same == part.length();
    }

    // How many bytes of `part` match after `next`, if `before` did before it.
    private static int matched(Bytes part, int[] borders, int before, byte next) {
        int same = before;
        while (same > 0 && part.byteAt(same) != next) {
            same = borders[same - 1];
        }
        return part.byteAt(same) == next ? same + 1 : 0;
    }
}
