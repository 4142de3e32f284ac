package proglog.grpc.cli;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a length of time as people type it: `250ms`, `1h30m`, `1.5 h`, `2 days`, `PT1H30M`.
///
/// Months and years have no fixed length, and `1M` may be a month or a minute: they are rejected.
public final class TimeSpan {

    private static final Pattern PART =
            Pattern.compile("(\\d{1,18}(?:\\.\\d{1,9})?) ?([A-Za-z]+) ?");
    private static final int NANO_DIGITS = 9;

    private record Unit(String names, Duration length) {}

    private static final List<Unit> UNITS =
            List.of(
                    new Unit("(?i)w|weeks?", Duration.ofDays(7)),
                    new Unit("(?i)d|days?", Duration.ofDays(1)),
                    new Unit("(?i)h|hrs?|hours?", Duration.ofHours(1)),
                    new Unit("m|(?i)mins?|minutes?", Duration.ofMinutes(1)),
                    new Unit("(?i)s|secs?|seconds?", Duration.ofSeconds(1)),
                    new Unit("(?i)ms|milliseconds?", Duration.ofMillis(1)));

    private TimeSpan() {}

    /// The length that `text` means; empty if it is none, or more than a `Duration` holds.
    public static Optional<Duration> find(String text) {
        String span = text.strip();
        try {
            return span.matches("P[\\dTDHMS.]+") ? Optional.of(Duration.parse(span)) : sum(span);
        } catch (ArithmeticException | DateTimeParseException _) {
            return Optional.empty();
        }
    }

    // Each unit is smaller than the one before: `1h1h` is a slip.
    private static Optional<Duration> sum(String text) {
        Matcher part = PART.matcher(text);
        List<Unit> left = UNITS;
        Duration sum = Duration.ZERO;
        do {
            if (!part.lookingAt()) {
                return Optional.empty();
            }
            left = left.stream().dropWhile(unit -> !part.group(2).matches(unit.names())).toList();
            if (left.isEmpty()) {
                return Optional.empty();
            }
            sum = sum.plus(times(new BigDecimal(part.group(1)), left.getFirst().length()));
            left = left.subList(1, left.size());
            part.region(part.end(), text.length());
        } while (part.regionStart() < text.length());
        return Optional.of(sum);
    }

    private static Duration times(BigDecimal number, Duration unit) {
        BigDecimal[] seconds =
                number.multiply(BigDecimal.valueOf(unit.toNanos(), NANO_DIGITS))
                        .divideAndRemainder(BigDecimal.ONE);
        return Duration.ofSeconds(
                seconds[0].longValueExact(),
                seconds[1].movePointRight(NANO_DIGITS).longValueExact());
    }
}
