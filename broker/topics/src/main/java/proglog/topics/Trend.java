package proglog.topics;

import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// How a number has changed in the last two periods of five minutes. Not thread-safe.
final class Trend {

    private static final Duration PERIOD = Duration.ofMinutes(5);

    private final NavigableMap<Duration, Long> samples = new TreeMap<>(); // by their times

    /// Adds the newest sample. The other methods need at least one.
    void add(Duration time, long value) {
        samples.put(time, value);
        samples.headMap(periodsAgo(2).getKey()).clear();
    }

    private Map.Entry<Duration, Long> periodsAgo(int periods) {
        return Objects.requireNonNullElse(
                samples.floorEntry(samples.lastKey().minus(PERIOD.multipliedBy(periods))),
                samples.firstEntry());
    }

    /// The increase in the last period.
    long increase() {
        return periodsAgo(0).getValue() - periodsAgo(1).getValue();
    }

    /// When the number will reach 0; empty unless it has fallen in both periods. The slower period
    /// counts, so that one step, such as a copied replica, predicts nothing.
    Optional<Duration> timeToZero() {
        long fall = Math.min(-increase(), periodsAgo(2).getValue() - periodsAgo(1).getValue());
        return fall > 0
                ? Optional.of(
                        Duration.ofSeconds(PERIOD.toSeconds() * periodsAgo(0).getValue() / fall))
                : Optional.empty();
    }
}
