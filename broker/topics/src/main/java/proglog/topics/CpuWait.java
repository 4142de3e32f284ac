package proglog.topics;

import java.time.Duration;
import java.util.Arrays;

/// Measures how long a virtual thread, such as that of a request, waits until it runs. Unlike the
/// process's CPU time, that also shows other programs, a container's quota and the collector's
/// pauses. Thread-safe.
final class CpuWait {

    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int SAMPLES = 120;

    private final long[] waitNanos = new long[SAMPLES]; // guarded by this, as the next
    private int next;

    /// The main loop of a virtual thread.
    void run() throws InterruptedException {
        while (true) {
            long before = System.nanoTime();
            Thread.sleep(PAUSE);
            add(System.nanoTime() - before - PAUSE.toNanos());
        }
    }

    // A wait is capped, because one long pause of the process is no overload.
    synchronized void add(long nanos) {
        waitNanos[next] = Math.clamp(nanos, 0, 2 * PAUSE.toNanos());
        next = (next + 1) % SAMPLES;
    }

    /// The mean of about the last minute.
    synchronized Duration mean() {
        return Duration.ofNanos(Arrays.stream(waitNanos).sum() / SAMPLES);
    }
}
