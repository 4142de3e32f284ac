package proglog.torture;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import proglog.CommitLogException;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.torture.progress.Patience;

/// The records that a node returned for a range of offsets. Immutable.
///
/// @param node the node's name
/// @param first the offset of the first entry, which retention may have moved
/// @param entries the records from there on, without gaps
/// @param valueBytes the size of their values
/// @param failure why the entries end before the range does
record RangeReading(
        String node,
        long first,
        List<FinalLog.Entry> entries,
        long valueBytes,
        Optional<String> failure) {

    RangeReading {
        entries = List.copyOf(entries);
    }

    /// Reads `range` from a cursor that `source` opens at an offset, and compares each record with
    /// what readers got before.
    static RangeReading of(
            String node,
            LongFunction<LogCursor> source,
            OffsetRange range,
            ObservedRecords observed,
            Patience patience)
            throws InterruptedException {
        List<FinalLog.Entry> entries = new ArrayList<>();
        long bytes = 0;
        long offset = range.first();
        String failure = "no record comes";
        try (LogCursor cursor = source.apply(offset)) {
            for (; offset < range.next(); offset++) {
                Optional<LogRecord> record = patience.of(Patience.FAILOVER).next(cursor::poll);
                if (record.isEmpty()) {
                    break;
                }
                observed.note(node, offset, record.get());
                entries.add(FinalLog.Entry.of(record.get()));
                bytes += record.get().value().length();
            }
        } catch (CommitLogException cause) {
            if (cause instanceof OffsetOutOfRangeException outside
                    && outside.range().first() > offset) {
                long first = Math.min(outside.range().first(), range.next());
                return of(node, source, new OffsetRange(first, range.next()), observed, patience);
            }
            failure = cause.toString();
        }
        String why = "%s, at offset %s of %s: %s".formatted(node, offset, range, failure);
        return new RangeReading(
                node,
                range.first(),
                entries,
                bytes,
                offset < range.next() ? Optional.of(why) : Optional.empty());
    }

    /// One past the offset of the last entry.
    long next() {
        return first + entries.size();
    }
}
