package proglog.torture.progress;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import proglog.Deadline;

/// A deadline in [GrantedTime] that progress postpones. For one thread only.
///
/// Progress is a milestone that this wait has not seen before, such as a number of partitions in
/// sync. A cluster that goes in circles runs out of those.
public final class Wait {

    /// Even with endless progress, a wait ends after this multiple of its longest stall.
    static final int MAX_STALLS = 30;

    private final GrantedTime time;
    private final long stallNanos;
    private final long began;
    private final Set<Object> reached = new HashSet<>();
    private long advanced;

    Wait(GrantedTime time, Duration stall) {
        this.time = time;
        this.stallNanos = stall.toNanos();
        this.began = time.now();
        this.advanced = began;
    }

    /// Notes a `milestone`, which is an immutable value.
    public void reach(Object milestone) {
        if (reached.add(milestone)) {
            advanced = time.now();
        }
    }

    /// Whether the caller should give up.
    public boolean hasPassed() {
        long now = time.now();
        return now - advanced >= stallNanos || now - began >= MAX_STALLS * stallNanos;
    }

    /// Pauses between two attempts, and returns whether to retry. An interrupt ends the wait.
    public boolean pause(Duration period) {
        return !hasPassed() && Deadline.never().pause(period);
    }

    /// Polls `condition` with a [#pause] between two checks, and returns whether it holds.
    public boolean poll(Duration period, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (!pause(period)) {
                return false;
            }
        }
        return true;
    }
}
