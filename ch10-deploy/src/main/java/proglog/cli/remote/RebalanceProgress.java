package proglog.cli.remote;

import java.time.Duration;
import proglog.Deadline;
import proglog.OutcomeUnknownException;
import proglog.grpc.cli.WaitNotice;

/// Tells what a rebalance waits for, and gives up one that has stalled. Not thread-safe.
final class RebalanceProgress {

    private static final Duration COPYING = Duration.ofMinutes(30); // a snapshot shows no progress

    private final Duration timeout;
    private long leastLeft = Long.MAX_VALUE;
    private long leastLag = Long.MAX_VALUE;
    private Deadline stalled = Deadline.after(COPYING);
    private Deadline blocked;
    private String obstacle = "";

    /// @param timeout how long an obstacle may last
    RebalanceProgress(Duration timeout) {
        this.timeout = timeout;
        this.blocked = Deadline.after(timeout);
    }

    /// Only a new minimum is progress, so a replica or a leader that flaps cannot prolong the wait.
    ///
    /// @param left the steps that remain
    /// @param lag the records that new replicas lack
    /// @param isFresh whether a move has just begun
    void see(long left, long lag, boolean isFresh) {
        if (isFresh || left < leastLeft || (left == leastLeft && lag < leastLag)) {
            leastLeft = left;
            leastLag = isFresh ? Long.MAX_VALUE : lag;
            stalled = Deadline.after(COPYING);
            blocked = Deadline.after(timeout);
        }
    }

    /// The throttle delays the next move. That is no stall, but it does not excuse an obstacle.
    void throttled() {
        stalled = Deadline.after(COPYING);
    }

    /// @param obstacle what keeps the rebalance from going on; empty if nothing does
    /// @param state what a notice says otherwise
    void explain(String obstacle, String state) {
        this.obstacle = obstacle;
        blocked = obstacle.isEmpty() ? Deadline.after(timeout) : blocked;
        WaitNotice.explainBy(_ -> obstacle.isEmpty() ? state : obstacle);
    }

    /// Waits for `time`, and fails if the rebalance has stalled.
    void pause(Duration time) {
        if ((!obstacle.isEmpty() && blocked.hasPassed()) || !stalled.pause(time)) {
            throw new OutcomeUnknownException(
                    "the rebalance has stalled: %s; moves that have begun go on, and running the command again does the rest"
                            .formatted(
                                    obstacle.isEmpty() ? "no replica makes progress" : obstacle));
        }
    }
}
