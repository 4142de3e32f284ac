package proglog.consensus.jraft.snapshots;

import java.util.concurrent.TimeUnit;

/// How far a follower has got with one download of a snapshot, as the leader sees it. A download
/// outlasts the call that offered the snapshot: the follower continues it when the offer is
/// retried. Times are those of [System#nanoTime]. Thread-safe.
public final class DownloadProgress {

    /// A follower that has fetched nothing for so long stalls.
    public static final long STILL_NANOS = TimeUnit.SECONDS.toNanos(30);

    // All guarded by this.
    private long bytes;
    private long firstNanos;
    private long lastNanos;
    private boolean isWhole;
    private boolean isOver;

    /// Notes that the follower has fetched a piece of `count` bytes.
    synchronized void fetched(int count, boolean isLast, long now) {
        firstNanos = bytes == 0 ? now : firstNanos;
        lastNanos = now;
        bytes += count;
        isWhole = isLast;
    }

    /// Notes that the follower has installed the snapshot, or has given up.
    public synchronized void end() {
        isOver = true;
    }

    public synchronized boolean isOver() {
        return isOver;
    }

    /// How many bytes the follower has fetched.
    public synchronized long bytes() {
        return bytes;
    }

    /// For how long the follower has been fetching; 0 once the download is over.
    public synchronized long fetchingNanos() {
        return isOver ? 0 : lastNanos - firstNanos;
    }

    public synchronized boolean hasFetchedWithin(long nanos, long now) {
        return !isOver && bytes > 0 && now - lastNanos < nanos;
    }

    /// Whether the follower fetches, or checks the whole snapshot. The check may take as long as
    /// the download.
    public synchronized boolean advances(long now) {
        return hasFetchedWithin(STILL_NANOS + (isWhole ? fetchingNanos() : 0), now);
    }
}
