package proglog.kafka.produce;

import java.time.Duration;

/// The appends of this port to one partition that wait for their commit. Thread-safe.
final class Backlog {

    private static final long BYTES_PER_SECOND = 8 << 20; // at which a slow majority still commits

    private int appends; // guarded by this, as the next two
    private long largestBytes; // since there were none
    private long movedAt;

    synchronized void began(long bytes) {
        if (appends++ == 0) {
            largestBytes = 0;
            movedAt = System.nanoTime();
        }
        largestBytes = Math.max(largestBytes, bytes);
    }

    synchronized void ended() {
        appends--;
        movedAt = System.nanoTime();
    }

    /// Whether appends wait, and none has ended for `time` and for what their size explains.
    synchronized boolean isStuckFor(Duration time) {
        Duration allowed = time.plusMillis(1000 * largestBytes / BYTES_PER_SECOND);
        return appends > 0 && System.nanoTime() - movedAt >= allowed.toNanos();
    }
}
