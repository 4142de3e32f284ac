package proglog.cli.node;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/// Decides when [HeapRelease] shrinks the heap: once the process has allocated little for 25
/// seconds, and only if the heap has grown since the last time. Not thread-safe.
final class IdleHeap {

    static final Duration PERIOD = Duration.ofSeconds(5);

    /// So much stays free for the beginning of the next load.
    static final long KEPT_BYTES = 64L << 20;

    private static final long MIB = 1024 * 1024;
    private static final int IDLE_PERIODS = 5;
    private static final long IDLE_BYTES = 120 * MIB; // in all of them; reports and scrapes fit
    private static final long WORTHWHILE_BYTES = 32 * MIB;
    private static final int MIN_FREE_PERCENT = 15;

    /// @param committed the bytes that the heap has taken from the system
    /// @param old the bytes in its old generation
    record Size(long committed, long old) {

        /// The percentage of the heap that should stay free.
        int keptPercent() {
            return Math.clamp(100 * KEPT_BYTES / (old + KEPT_BYTES), MIN_FREE_PERCENT, 99);
        }
    }

    private final Supplier<Size> size;
    private final Runnable shrink;
    private final Deque<Long> allocated = new ArrayDeque<>(); // at the last looks
    private long left = 2 * KEPT_BYTES; // the heap after the last time, which -Xms may keep large

    IdleHeap(Supplier<Size> size, Runnable shrink) {
        this.size = size;
        this.shrink = shrink;
    }

    /// Call this once in each [#PERIOD], with the bytes that the process has allocated so far.
    void look(long allocatedBytes) {
        allocated.add(allocatedBytes);
        boolean isIdle =
                allocated.size() > IDLE_PERIODS && allocatedBytes - allocated.remove() < IDLE_BYTES;
        if (isIdle && size.get().committed() > left + WORTHWHILE_BYTES) {
            shrink.run();
            left = size.get().committed();
        }
    }
}
