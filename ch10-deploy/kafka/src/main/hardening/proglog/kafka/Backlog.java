package proglog.kafka;

import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// The appends of this port to one partition that wait for their commit. For many threads.
final class Backlog {

    private static final long BYTES_PER_SECOND = 8 << 20; // at which a slow majority still commits

    private final ReadWriteLock order = new ReentrantReadWriteLock();
    private int appends; // guarded by this, as the next two
    private long largestBytes; // since there were none
    private long movedAt;

    /// The lock under which an append begins. A batch in parts keeps others out from between them.
    Lock lock(boolean isInParts) {
        return isInParts ? order.writeLock() : order.readLock();
    }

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
