package proglog.loadbalance;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/// A clock that stands still while the process does: when it is stopped, or its machine is paused
/// or suspended. Not thread-safe.
///
/// It takes a long gap between two readings for a pause. So its user reads it every [#PERIOD] for
/// as long as pauses matter.
final class AwakeClock {

    static final Duration PERIOD = Duration.ofMillis(500);
    private static final Duration LONGEST_GAP = Duration.ofSeconds(3);

    private final LongSupplier nanoTime;
    private final InstantSource wall;
    private long lastNanos;
    private long lastMillis;
    private long pausedNanos;

    AwakeClock(LongSupplier nanoTime, InstantSource wall) {
        this.nanoTime = nanoTime;
        this.wall = wall;
        this.lastNanos = nanoTime.getAsLong();
        this.lastMillis = wall.millis();
    }

    /// The time in nanoseconds. Runs `afterPause` first, if there was one since the last reading.
    long now(Runnable afterPause) {
        long nanos = nanoTime.getAsLong();
        long millis = wall.millis();
        boolean hasStopped = nanos - lastNanos > LONGEST_GAP.toNanos();
        if (hasStopped) {
            pausedNanos += nanos - lastNanos - PERIOD.toNanos();
        }
        // Only the wall clock counts the time for which a machine is suspended.
        if (hasStopped || millis - lastMillis > LONGEST_GAP.toMillis()) {
            afterPause.run();
        }
        return read(nanos, millis);
    }

    /// The time, for a user that was idle since the last reading: that was no pause.
    long afterIdling() {
        return read(nanoTime.getAsLong(), wall.millis());
    }

    private long read(long nanos, long millis) {
        lastNanos = nanos;
        lastMillis = millis;
        return nanos - pausedNanos;
    }
}
