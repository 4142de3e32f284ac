package proglog.consensus.jraft.rpc;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import proglog.consensus.jraft.snapshots.DownloadProgress;

/// Tells whether a follower catches up, so that the leader keeps the entries that it lacks. Times
/// are those of [System#nanoTime]. Thread-safe.
///
/// A follower catches up while it advances and does not fall further behind:
///
/// - It advances while its next index changes, or its download goes on. One that is re-seeded, that
///   is sent a snapshot and the entries after it, has more to lose, and gets more time.
/// - One that keeps failing to install snapshots, as on a full disk, advances only when a download
///   gets further than the failed ones.
/// - Its lag may be what it had to fetch at first, including the snapshot, and 32 MiB more. Only a
///   follower that is slower than the appends exceeds that, and it would never catch up.
final class FollowerProgress {

    static final long SLACK_BYTES = 32 * 1024 * 1024;

    private static final long STILL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// What the leader sees of the follower.
    ///
    /// @param next the index of its next entry; 0 if it has not responded yet
    /// @param transferNanos how long a slow network takes for the entries in flight
    record Seen(boolean isConnected, long next, long transferNanos) {}

    // All guarded by this.
    private long next = -1; // when it was looked at last
    private long movedNanos;
    private long seed; // the last entry of the snapshot that it is re-seeded with, or 0
    private long seedBytes;
    private DownloadProgress download = new DownloadProgress();
    private OptionalLong failingSince = OptionalLong.empty(); // to install any snapshot
    private boolean keepsFailing;
    private long failedBytes; // the most that a failed download has fetched
    private OptionalLong firstLag = OptionalLong.empty();

    /// Notes that the follower is offered a snapshot of `bytes` up to `index`. Returns its
    /// download, which is the earlier one if this offer is a retry.
    synchronized DownloadProgress offered(long index, long bytes, long now) {
        if (index != seed || download.isOver()) {
            download.end();
            download = new DownloadProgress();
            movedNanos = now;
            firstLag = OptionalLong.empty();
            next = -1;
            seed = index;
            seedBytes = bytes;
        }
        return download;
    }

    /// Notes how a download has ended, according to the follower.
    synchronized void ended(DownloadProgress ended, boolean isInstalled, long now) {
        if (ended.isOver()) {
            return;
        }
        ended.end();
        long since = failingSince.orElse(now);
        failingSince = isInstalled ? OptionalLong.empty() : OptionalLong.of(since);
        // A node of an earlier version rejects every snapshot until it has connected to the leader.
        keepsFailing = !isInstalled && now - since >= STILL_NANOS;
        failedBytes = isInstalled ? 0 : Math.max(failedBytes, ended.bytes());
        movedNanos = now;
    }

    /// The latest download.
    synchronized DownloadProgress download() {
        return download;
    }

    synchronized boolean isReseeded() {
        return seed != 0;
    }

    /// Whether the follower catches up, and lacks the entry at `index`.
    ///
    /// @param lag the size of the entries from an index on
    synchronized boolean lacks(long index, Seen seen, LongUnaryOperator lag, long now) {
        if (seen.isConnected() && seen.next() != next) {
            next = seen.next();
            movedNanos = seed == 0 || next > seed ? now : movedNanos;
        }
        if (seen.next() > seed) { // entries may have brought it there
            keepsFailing = false;
            failingSince = OptionalLong.empty();
        }
        long wanted = download.advances(now) ? seed + 1 : Math.max(next, seed + 1);
        if (wanted > index && index > seed + 1) { // it has passed a later snapshot
            seed = 0;
            seedBytes = 0;
        }
        boolean advances = advances(seen, now);
        long bytes = advances ? lag.applyAsLong(wanted) : 0;
        boolean isNear = bytes <= SLACK_BYTES && seed == 0;
        firstLag =
                isNear || !advances
                        ? OptionalLong.empty()
                        : OptionalLong.of(firstLag.orElse(seedBytes + bytes));
        return wanted <= index && advances && bytes <= firstLag.orElse(0) + SLACK_BYTES;
    }

    private boolean advances(Seen seen, long now) {
        long still = now - movedNanos - seen.transferNanos();
        if (keepsFailing) {
            return download.advances(now) && download.bytes() > failedBytes;
        }
        return seed == 0
                ? seen.isConnected() && still < STILL_NANOS
                : download.advances(now) || still < DownloadProgress.STILL_NANOS;
    }
}
