package proglog.grpc.cli;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads a time in the past as people type it: `1h30m`, `8:30`, `today`, `2026-11-20 08:30`,
/// `2026-11-20T08:30:00Z`, or seconds or milliseconds since 1970. Without a zone, it is the one of
/// this machine.
public final class PastTime implements ITypeConverter<Instant> {

    private static final Pattern SINCE_1970 = Pattern.compile("@?(?:(\\d{10})|(\\d{13}))");
    private static final Duration CLOCK_SKEW = Duration.ofDays(1);

    // A day, a time of the day, or both. The year comes first: 01/02/2026 is two different days.
    private static final DateTimeFormatter WRITTEN =
            new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .appendPattern("[uuuu-MM-dd['T'][ ]]")
                    .optionalStart()
                    .appendPattern("H:mm")
                    .optionalStart()
                    .appendPattern(":ss")
                    .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                    .optionalEnd()
                    .appendPattern("[ ][XXXXX][X]")
                    .optionalEnd()
                    .toFormatter(Locale.ROOT)
                    .withResolverStyle(ResolverStyle.STRICT);

    /// For picocli.
    public PastTime() {}

    @Override
    public Instant convert(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException mistake) {
            throw new TypeConversionException(String.valueOf(mistake.getMessage()));
        }
    }

    /// The time that `text` means now; an `IllegalArgumentException` if it is none.
    public static Instant parse(String text) {
        return parse(text, ZoneId.systemDefault());
    }

    /// The same, where a time without a zone is one of `zone`.
    public static Instant parse(String text, ZoneId zone) {
        return find(text, ZonedDateTime.now(zone))
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                ("'%s' is not a time such as 10m, 2h, 1h30m, 8:30, today,"
                                     + " 2026-11-20 or '2026-11-20 08:30', or there is no such day"
                                     + " or hour")
                                        .formatted(text)));
    }

    /// The time that `text` means at `now`; empty if it is none.
    static Optional<Instant> find(String text, ZonedDateTime now) {
        String time = text.strip();
        Matcher count = SINCE_1970.matcher(time);
        if (count.matches()) {
            return since1970(count, now.toInstant());
        }
        return switch (time.toLowerCase(Locale.ROOT)) {
            case "now" -> Optional.of(now.toInstant());
            case "today" -> Optional.of(start(now.toLocalDate(), now.getZone()));
            case "yesterday" -> Optional.of(start(now.toLocalDate().minusDays(1), now.getZone()));
            default ->
                    TimeSpan.find(time.replaceFirst(" ago$", ""))
                            .map(span -> ago(span, now.toInstant()))
                            .or(() -> written(time, now));
        };
    }

    // A time of the day alone is the latest such time. One that the clocks skipped is none.
    private static Optional<Instant> written(String text, ZonedDateTime now) {
        TemporalAccessor parts;
        try {
            parts = WRITTEN.parse(text);
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
        ZoneId zone =
                Objects.requireNonNullElse(parts.query(TemporalQueries.zone()), now.getZone());
        Optional<LocalDate> day = Optional.ofNullable(parts.query(TemporalQueries.localDate()));
        LocalTime time = parts.query(TemporalQueries.localTime());
        if (time == null) {
            return day.map(found -> start(found, zone));
        }
        LocalDateTime there = now.withZoneSameInstant(zone).toLocalDateTime();
        LocalDate latest = there.toLocalDate().minusDays(time.isAfter(there.toLocalTime()) ? 1 : 0);
        return Optional.of(day.orElse(latest).atTime(time))
                .filter(found -> !zone.getRules().getValidOffsets(found).isEmpty())
                .map(found -> found.atZone(zone).toInstant());
    }

    private static Instant start(LocalDate day, ZoneId zone) {
        return day.atStartOfDay(zone).toInstant();
    }

    // A number that would be in the future is something else, such as 2026112008.
    private static Optional<Instant> since1970(Matcher count, Instant now) {
        Instant time =
                count.group(1) != null
                        ? Instant.ofEpochSecond(Long.parseLong(count.group(1)))
                        : Instant.ofEpochMilli(Long.parseLong(count.group(2)));
        return Optional.of(time).filter(found -> found.isBefore(now.plus(CLOCK_SKEW)));
    }

    // No record is older than 1970.
    private static Instant ago(Duration span, Instant now) {
        return span.compareTo(Duration.between(Instant.EPOCH, now)) < 0
                ? now.minus(span)
                : Instant.EPOCH;
    }
}
