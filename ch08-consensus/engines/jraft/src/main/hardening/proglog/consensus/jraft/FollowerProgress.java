package proglog.consensus.jraft;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Tells the followers that catch up from those that stall. Thread-safe.
///
/// A follower advances while its next index changes, or while it fetches a snapshot. One that fails
/// to install snapshot after snapshot, as on a full disk, stalls. The failures must go on for a
/// while, because a new node rejects every snapshot until it has connected to the leader.
final class FollowerProgress {

    private static final long STILL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final class Follower {
        private long next = -1; // its next index, when it was looked at last
        private long movedNanos;
        private long offered; // the last entry of the snapshot that it is installing, or 0
        private OptionalLong failingSince = OptionalLong.empty(); // to install any snapshot
        private boolean keepsFailing;
    }

    private final Map<String, Follower> followers = new HashMap<>(); // guarded by this

    /// Notes that the follower `name` is offered a snapshot up to `index`.
    synchronized void offered(String name, long index) {
        follower(name).offered = index;
    }

    /// Notes its response to that, or that there is none.
    synchronized void answered(String name, boolean isInstalled, long now) {
        Follower follower = follower(name);
        follower.offered = 0;
        long since = follower.failingSince.orElse(now);
        follower.failingSince = isInstalled ? OptionalLong.empty() : OptionalLong.of(since);
        follower.keepsFailing = !isInstalled && now - since >= STILL_NANOS;
        if (!follower.keepsFailing) {
            follower.movedNanos = now;
        }
    }

    /// Whether the follower `name` advances, and lacks the entry at `index`.
    ///
    /// @param next the index of its next entry; 0 if it has not responded yet
    /// @param isSending whether a follower has fetched a part of a snapshot lately. It is asked
    ///   only now: a transfer may have begun while the caller waited for `next`.
    synchronized boolean lacks(
            String name, long index, long next, BooleanSupplier isSending, long now) {
        Follower follower = follower(name);
        if (next != follower.next) {
            follower.next = next;
            follower.movedNanos = now;
        }
        if (follower.offered != 0) {
            return follower.offered < index && isSending.getAsBoolean() && !follower.keepsFailing;
        }
        return next <= index && now - follower.movedNanos < STILL_NANOS;
    }

    private Follower follower(String name) {
        return followers.computeIfAbsent(name, _ -> new Follower());
    }
}
