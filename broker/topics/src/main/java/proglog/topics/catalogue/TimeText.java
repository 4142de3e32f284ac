package proglog.topics.catalogue;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/// Writes times for messages, as the command line reads them.
public final class TimeText {

    private TimeText() {}

    /// Such as `7d` or `1h30m`.
    public static String of(Duration time) {
        return time.isPositive() && time.equals(Duration.ofDays(time.toDays()))
                ? time.toDays() + "d"
                : time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    public static String of(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
