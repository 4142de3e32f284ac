package proglog.raft.sim;

import proglog.raft.AppendEntries;
import proglog.raft.RaftDriver;

/// A follower applies what an accepted request has shown to be committed, at the latest on its next
/// tick. Not thread-safe.
final class ApplyRule {

    private long due; // the highest index that it knows to be committed
    private long ticks;

    void judge(Move move, RaftDriver.Activity activity) {
        move.require(
                activity.ticks() == ticks || activity.applied() >= due,
                "has applied only up to index %s, and a request that it has accepted commits index"
                        + " %s.",
                activity.applied(),
                due);
        ticks = activity.ticks();
        // To a request from before its commit index, a design may reply with just that index.
        move.received(AppendEntries.class)
                .filter(request ->
                        move.answer().orElse(false) && request.prevLogIndex() >= move.applied)
                .map(request ->
                        Math.min(
                                request.leaderCommit(),
                                move.sent(AppendEntries.Reply.class).stream()
                                        .mapToLong(AppendEntries.Reply::matchIndex)
                                        .min()
                                        .orElse(0)))
                .ifPresent(index -> due = Math.max(due, index));
    }
}
