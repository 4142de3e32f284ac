package proglog.console;

import java.time.Instant;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.CommitLog;
import proglog.LogRecord;

/// A record's place among all records of a topic, which are ordered by append time, partition and
/// offset. Immutable.
///
/// Append times never decrease within a partition. So one cursor says where every partition
/// continues, and fits into a URL however many partitions there are.
record TopicCursor(Instant time, int partition, long offset) implements Comparable<TopicCursor> {

    private static final Pattern TEXT =
            Pattern.compile("(\\d{1,10})-(\\d{1,9})-(\\d{1,4})-(\\d{1,18})");
    private static final Comparator<TopicCursor> ORDER =
            Comparator.comparing(TopicCursor::time)
                    .thenComparingInt(TopicCursor::partition)
                    .thenComparingLong(TopicCursor::offset);

    static TopicCursor of(int partition, LogRecord record) {
        return new TopicCursor(record.appendedAt(), partition, record.offset());
    }

    /// Reads what [#text] has returned, or throws an `IllegalArgumentException`.
    static TopicCursor parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "the cursor is invalid; leave it out to begin with the newest record");
        }
        return new TopicCursor(
                Instant.ofEpochSecond(
                        Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2))),
                Integer.parseInt(parts.group(3)),
                Long.parseLong(parts.group(4)));
    }

    String text() {
        return "%s-%s-%s-%s".formatted(time.getEpochSecond(), time.getNano(), partition, offset);
    }

    /// The offset in `log`, the partition `number`, below which all records precede this cursor.
    long offsetIn(int number, CommitLog log) {
        return number == partition
                ? offset
                : log.offsetAt(number < partition ? time.plusNanos(1) : time);
    }

    @Override
    public int compareTo(TopicCursor other) {
        return ORDER.compare(this, other);
    }
}
