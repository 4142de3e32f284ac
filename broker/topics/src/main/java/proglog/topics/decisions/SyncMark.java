package proglog.topics.decisions;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Tells whether an open replica keeps up with its leader. Immutable.
///
/// A replica gets in sync by a Raft barrier that takes at most five seconds: it has then applied
/// all that was committed. It stays in sync while it reaches each end that the leader reports
/// within ten seconds, which costs no further messages. The gap between the limits prevents
/// flapping. A replica that has passed any barrier is also in sync by having all that the leader
/// reports, and stays so for as long as the leader reports no more.
///
/// @param caughtUpAt when it last had all that the leader had; empty until it has caught up
/// @param target the offset to reach next
/// @param trackedLeader the leader, if its unchanged reports keep the replica in sync
public record SyncMark(Optional<Long> caughtUpAt, long target, Optional<String> trackedLeader) {

    static final SyncMark NEVER = new SyncMark(Optional.empty(), 0, Optional.empty());

    private static final long JOIN_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long MAX_LAG_NANOS = Duration.ofSeconds(10).toNanos();

    /// Whether the replica counts as in sync at the time `nanos`.
    ///
    /// @param polledAt as in [NodeCore.Status]
    public boolean isInSync(long nanos, Map<String, Long> polledAt) {
        return detached(polledAt)
                .caughtUpAt
                .filter(then -> nanos - then <= MAX_LAG_NANOS)
                .isPresent();
    }

    SyncMark afterBarrier(long beganNanos, long nanos) {
        return nanos - beganNanos <= JOIN_NANOS
                ? new SyncMark(Optional.of(beganNanos), target, trackedLeader)
                : this;
    }

    /// The mark of a replica at `end`, whose leader was at `leadersEnd` at `nanos` or later. A new
    /// leader may have a shorter log than the one that has set the target.
    SyncMark following(long end, long leadersEnd, long nanos) {
        return end >= Math.min(target, leadersEnd) ? at(nanos, leadersEnd) : this;
    }

    /// The mark of a replica that has all that `leader` had at `nanos`.
    static SyncMark reaching(String leader, long leadersEnd, long nanos) {
        return new SyncMark(Optional.of(nanos), leadersEnd, Optional.of(leader));
    }

    SyncMark tracking(Optional<String> leader, long end) {
        return new SyncMark(caughtUpAt, end, leader);
    }

    /// A mark that no longer tracks the leader's reports, and keeps the time of the last one.
    SyncMark detached(Map<String, Long> polledAt) {
        return trackedLeader
                .map(leader -> at(polledAt.getOrDefault(leader, Long.MIN_VALUE), target))
                .orElse(this);
    }

    private SyncMark at(long nanos, long next) {
        return new SyncMark(caughtUpAt.map(then -> Math.max(then, nanos)), next, Optional.empty());
    }
}
