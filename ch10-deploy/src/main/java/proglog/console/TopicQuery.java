package proglog.console;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.grpc.cli.LogPlace;
import proglog.grpc.cli.PastTime;

/// The records of a topic that a page asks for. Immutable.
///
/// @param partition empty for all partitions
/// @param before the given offset, or the given time in a form that depends on no clock or zone;
///   empty without either
/// @param beforeOffset only records below this offset count
/// @param cursor only records before this cursor count
/// @param count how many records at most
record TopicQuery(
        Optional<Integer> partition,
        String before,
        long beforeOffset,
        Optional<TopicCursor> cursor,
        RecordFilter filter,
        int count) {

    private static final int MAX_COUNT = 100;

    /// Reads the parameters for a topic with so many `partitions`. Throws an
    /// `IllegalArgumentException` if a parameter is repeated or invalid.
    static TopicQuery of(Map<String, List<String>> query, int partitions) {
        Optional<Integer> partition =
                given(query, "partition").map(text -> partition(text, partitions));
        Optional<String> before = given(query, "before").map(String::strip);
        Optional<String> offset = before.filter(LogPlace::isOffset);
        if (offset.isPresent() && partition.isEmpty() && partitions > 1) {
            throw new IllegalArgumentException(
                    "each partition has its own offsets; choose a partition, or give a time");
        }
        ZoneId zone = RecordQuery.zone(RecordQuery.one(query, "zone", ""));
        Optional<OffsetDateTime> time =
                before.filter(_ -> offset.isEmpty()).map(text -> time(text, zone));
        return new TopicQuery(
                partition,
                time.map(OffsetDateTime::toString).or(() -> offset).orElse(""),
                offset.map(Long::valueOf).orElse(Long.MAX_VALUE),
                given(query, "cursor")
                        .map(TopicCursor::parse)
                        .or(() -> time.map(at -> new TopicCursor(at.toInstant(), -1, 0))),
                RecordFilter.of(query),
                number("count", RecordQuery.one(query, "count", "50"), 1, MAX_COUNT));
    }

    // A time such as 10m comes with the clock's nanoseconds, which would clutter the page's URL.
    private static OffsetDateTime time(String text, ZoneId zone) {
        Instant time = PastTime.parse(text, zone);
        boolean namesMicros = text.matches(".*\\.\\d{4}.*");
        return OffsetDateTime.ofInstant(
                namesMicros ? time : time.truncatedTo(ChronoUnit.MILLIS), zone);
    }

    /// The partition that `text` names, or an `IllegalArgumentException`.
    static int partition(String text, int partitions) {
        return number("partition", text, 0, partitions - 1);
    }

    private static Optional<String> given(Map<String, List<String>> query, String name) {
        return Optional.of(RecordQuery.one(query, name, "")).filter(text -> !text.isEmpty());
    }

    private static int number(String name, String text, int min, int max) {
        int number = text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
        if (number < min || number > max) {
            throw new IllegalArgumentException(
                    "%s must be a number from %s to %s".formatted(name, min, max));
        }
        return number;
    }
}
