package proglog.consensus.node;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads a length of time: `250ms`, `10s`, `5m`, `12h` or `7d`; a number alone is one of
/// milliseconds. Immutable.
public final class TimeoutConverter implements ITypeConverter<Duration> {

    private static final Pattern NUMBER_AND_UNIT = Pattern.compile("(\\d{1,18})([a-z]*)");
    private static final Map<String, Duration> UNITS =
            Map.of(
                    "", Duration.ofMillis(1),
                    "ms", Duration.ofMillis(1),
                    "s", Duration.ofSeconds(1),
                    "m", Duration.ofMinutes(1),
                    "h", Duration.ofHours(1),
                    "d", Duration.ofDays(1));

    @Override
    public Duration convert(String text) {
        return find(text)
                .orElseThrow(() ->
                        new TypeConversionException(
                                "'%s' is not a time, such as 300ms or 1s".formatted(text)));
    }

    /// The time that `text` means, if it means one.
    public static Optional<Duration> find(String text) {
        Matcher parts = NUMBER_AND_UNIT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(UNITS.get(parts.group(2)))
                    .map(unit -> unit.multipliedBy(Long.parseLong(parts.group(1))));
        } catch (ArithmeticException _) { // longer than a Duration can be
            return Optional.empty();
        }
    }
}
