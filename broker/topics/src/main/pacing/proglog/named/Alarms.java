package proglog.named;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/// One alarm for each partition, in the order of their times. Not thread-safe.
final class Alarms {

    private record Alarm(long nanos, long id) {}

    private final long originNanos = System.nanoTime(); // only differences of times have an order
    private final Map<Long, Alarm> byId = new HashMap<>();
    private final NavigableSet<Alarm> byTime =
            new TreeSet<>(Comparator.comparingLong(Alarm::nanos).thenComparingLong(Alarm::id));

    void set(long id, Duration delay, long nowNanos) {
        cancel(id);
        Alarm alarm = new Alarm(nowNanos - originNanos + delay.toNanos(), id);
        byId.put(id, alarm);
        byTime.add(alarm);
    }

    void cancel(long id) {
        Alarm alarm = byId.remove(id);
        if (alarm != null) {
            byTime.remove(alarm);
        }
    }

    /// Removes the alarms that have passed, and returns their partitions.
    Set<Long> passed(long nowNanos) {
        Set<Long> passed = new HashSet<>();
        while (!byTime.isEmpty() && byTime.first().nanos() <= nowNanos - originNanos) {
            long id = byTime.first().id();
            passed.add(id);
            cancel(id);
        }
        return passed;
    }
}
