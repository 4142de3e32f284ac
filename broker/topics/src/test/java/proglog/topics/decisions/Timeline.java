package proglog.topics.decisions;

import java.util.PriorityQueue;
import java.util.Queue;

/// The simulated clock, and what is to happen when. All times are in nanoseconds.
final class Timeline {

    static final long MICROSECOND = 1_000;
    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1_000_000_000;

    private record Event(long nanos, long order, Runnable work) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return nanos == other.nanos
                    ? Long.compare(order, other.order)
                    : Long.compare(nanos, other.nanos);
        }
    }

    private final Queue<Event> events = new PriorityQueue<>();
    private long now;
    private long order;

    long now() {
        return now;
    }

    void after(long nanos, Runnable work) {
        events.add(new Event(now + Math.max(0, nanos), order++, work));
    }

    /// Runs `work` after each `period`.
    void every(long period, Runnable work) {
        after(
                period,
                () -> {
                    work.run();
                    every(period, work);
                });
    }

    void advance(long nanos) {
        long end = now + nanos;
        for (Event next = events.peek(); next != null && next.nanos <= end; next = events.peek()) {
            events.remove();
            now = next.nanos;
            next.work.run();
        }
        now = end;
    }
}
