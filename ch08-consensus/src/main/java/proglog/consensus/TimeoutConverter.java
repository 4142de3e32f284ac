package proglog.consensus;

import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import proglog.grpc.cli.TimeSpan;

/// Reads a length of time: `250ms`, `1h30m` and what else [TimeSpan] reads; a number alone is one
/// of milliseconds. Immutable.
public final class TimeoutConverter implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
        return find(text)
                .orElseThrow(() ->
                        new TypeConversionException(
                                "'%s' is not a duration, such as 300ms or 1s".formatted(text)));
    }

    /// The time that `text` means, if it means one.
    public static Optional<Duration> find(String text) {
        String number = text.strip();
        return TimeSpan.find(number.matches("\\d+") ? number + "ms" : text);
    }
}
