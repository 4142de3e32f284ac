package proglog.torture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import proglog.torture.progress.GrantedTime;

/// Records when one client advanced, and finds the times in which it stood still. For many threads.
/// Times are nanoseconds since the start of the run.
final class Advances {

    private static final long PRECISION_NANOS = 20_000_000;

    private final String client;
    private final Duration limit;
    private final NavigableSet<Long> times = new TreeSet<>(); // guarded by this

    Advances(String client, Duration limit) {
        this.client = client;
        this.limit = limit;
    }

    String client() {
        return client;
    }

    synchronized void add(long time) {
        if (times.isEmpty() || time - times.last() >= PRECISION_NANOS) {
            times.add(time);
        }
    }

    /// Whether the client has advanced after `time`.
    synchronized boolean hasAny(long time) {
        return times.higher(time) != null;
    }

    /// The longest time without an advance within one of `periods`.
    Duration longestStall(List<Sickness.Period> periods) {
        return stalls(periods).map(Advances::length).max(Duration::compareTo).orElse(Duration.ZERO);
    }

    /// The stalls within `periods` that were longer than the limit in granted `time`.
    List<Violation> violations(List<Sickness.Period> periods, GrantedTime time) {
        return stalls(periods)
                .filter(stall -> time.between(stall.start(), stall.end()).compareTo(limit) > 0)
                .map(stall ->
                        new Violation(
                                "clients advance while a majority is well",
                                "%s stalled from %s s to %s s, at most %s s are allowed"
                                        .formatted(
                                                client,
                                                Duration.ofNanos(stall.start()).toSeconds(),
                                                Duration.ofNanos(stall.end()).toSeconds(),
                                                limit.toSeconds())))
                .toList();
    }

    private synchronized Stream<Sickness.Period> stalls(List<Sickness.Period> periods) {
        List<Sickness.Period> stalls = new ArrayList<>();
        for (Sickness.Period period : periods) {
            long last = period.start();
            for (long time : times.subSet(period.start(), period.end())) {
                stalls.add(new Sickness.Period(last, time));
                last = time;
            }
            stalls.add(new Sickness.Period(last, period.end()));
        }
        return stalls.stream();
    }

    private static Duration length(Sickness.Period period) {
        return Duration.ofNanos(period.end() - period.start());
    }
}
