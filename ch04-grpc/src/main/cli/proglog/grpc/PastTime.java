package proglog.grpc;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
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
        if (time.equalsIgnoreCase("now")) {
            return Optional.of(now.toInstant());
        }
        return TimeSpan.find(time.replaceFirst(" ago$", ""))
                .map(span -> ago(span, now.toInstant()))
                .or(() -> WrittenTime.find(time, now));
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
