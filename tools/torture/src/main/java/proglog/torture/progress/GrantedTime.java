package proglog.torture.progress;

import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// A clock that runs only as fast as the machine serves its threads. With twice as many runnable
/// threads as cores, two seconds count as one. For many threads. Times are nanoseconds.
public final class GrantedTime {

    /// The clock is never slower than this factor, so a node that spins cannot stop it.
    public static final int MAX_SLOWDOWN = 8;

    private final LongSupplier elapsed;
    private final NavigableMap<Long, Pace> paces = new TreeMap<>(); // by start; guarded by this

    private record Pace(long granted, double slowdown) {}

    /// A clock that follows the monotonic clock `elapsed` until it learns of a load.
    public GrantedTime(LongSupplier elapsed) {
        this.elapsed = elapsed;
    }

    /// From now on, `runnable` threads share the `cores`.
    synchronized void load(int runnable, int cores) {
        long now = elapsed.getAsLong();
        paces.put(now, new Pace(at(now), Math.clamp((double) runnable / cores, 1.0, MAX_SLOWDOWN)));
    }

    /// The current reading, which never decreases.
    public synchronized long now() {
        return at(elapsed.getAsLong());
    }

    /// The reading at a past `moment` of elapsed time.
    public synchronized long at(long moment) {
        Map.Entry<Long, Pace> since = paces.floorEntry(moment);
        if (since == null) {
            return moment;
        }
        Pace pace = since.getValue();
        return pace.granted() + (long) ((double) (moment - since.getKey()) / pace.slowdown());
    }

    /// The time granted between two past moments of elapsed time.
    public Duration between(long start, long end) {
        return Duration.ofNanos(at(end) - at(start));
    }
}
