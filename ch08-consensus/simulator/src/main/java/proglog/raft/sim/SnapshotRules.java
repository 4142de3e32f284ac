package proglog.raft.sim;

import java.util.HashMap;
import java.util.Map;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.OutgoingMessage;
import proglog.raft.RaftDriver;
import proglog.raft.RaftServer;
import proglog.raft.Snapshot;

/// The rules of a [Referee] for a Raft from an empty class that sends and installs whole snapshots.
/// Not thread-safe.
final class SnapshotRules {

    // A leader may ignore a rejection as late. So many, after so long, are not all late.
    private static final int MOST_REJECTIONS = 4;
    private static final int LATE_TICKS = 2 * RaftServer.ELECTION_TICKS;

    /// A leader has sent a follower nothing but requests that begin right after its snapshot.
    ///
    /// @param rejections how many of them were rejected
    /// @param isRejected whether the latest one is among those
    private record Attempt(
            long sinceTicks, AppendEntries latest, int rejections, boolean isRejected) {}

    private final Map<String, Attempt> attempts = new HashMap<>(); // by follower

    /// @param hasWon whether the server has been elected in its current term
    void judge(Move move, RaftDriver.Activity activity, boolean hasWon) {
        long applied = activity.applied();
        checkRejections(move, activity.ticks());
        move.received(InstallSnapshot.class).ifPresent(one -> checkInstalling(one, move, applied));
        for (InstallSnapshot request : move.sent(InstallSnapshot.class)) {
            move.require(hasWon, "sends a snapshot, and has not won term %s.", request.term());
            move.require(
                    request.offset() == 0 && request.done() && isOldOrNew(request.snapshot(), move),
                    "sends a snapshot up to index %s that is not its written one, whole and"
                            + " unchanged. That one ends at index %s with term %s.",
                    request.lastIncludedIndex(),
                    move.snapshot.lastIncludedIndex(),
                    move.snapshot.lastIncludedTerm());
        }
        for (AppendEntries request : move.sent(AppendEntries.class)) {
            move.require(
                    request.entries().isEmpty()
                            || request.prevLogIndex() >= move.snapshot.lastIncludedIndex(),
                    "sends index %s, which its snapshot up to index %s has replaced. It has to"
                            + " discard those entries, and to send the snapshot instead.",
                    request.prevLogIndex() + 1,
                    move.snapshot.lastIncludedIndex());
        }
    }

    private void checkRejections(Move move, long now) {
        long index = move.raft.log().snapshot().lastIncludedIndex();
        attempts.values()
                .removeIf(one ->
                        one.latest().term() != move.raft.currentTerm()
                                || one.latest().prevLogIndex() != index);
        move.received(AppendEntries.Reply.class)
                .filter(reply -> reply.term() == move.term)
                .ifPresent(reply -> note(reply, move, now));
        for (OutgoingMessage sent : move.sent) {
            if (index > 0
                    && sent.message() instanceof AppendEntries request
                    && request.prevLogIndex() == index) {
                attempts.merge(
                        sent.to(),
                        new Attempt(now, request, 0, false),
                        (old, _) ->
                                new Attempt(old.sinceTicks(), request, old.rejections(), false));
            } else if (Move.isOfLeader(sent.message())) {
                attempts.remove(sent.to());
            }
        }
    }

    private void note(AppendEntries.Reply reply, Move move, long now) {
        Attempt attempt = attempts.get(reply.from());
        if (attempt == null || reply.success()) {
            attempts.remove(reply.from());
        } else if (!attempt.isRejected()
                && reply.call() == attempt.latest().call()
                && now - attempt.sinceTicks() >= LATE_TICKS) {
            move.require(
                    attempt.rejections() < MOST_REJECTIONS,
                    "hears again and again that %s lacks index %s, and does not send its snapshot."
                            + " No other message can bring a discarded entry.",
                    reply.from(),
                    attempt.latest().prevLogIndex());
            attempts.put(
                    reply.from(),
                    new Attempt(
                            attempt.sinceTicks(),
                            attempt.latest(),
                            attempt.rejections() + 1,
                            true));
        }
    }

    private static boolean isOldOrNew(Snapshot snapshot, Move move) {
        return snapshot.equals(move.snapshot) || snapshot.equals(move.raft.log().snapshot());
    }

    private static void checkInstalling(InstallSnapshot request, Move move, long applied) {
        long index = request.lastIncludedIndex();
        Snapshot written = move.raft.log().snapshot();
        if (request.term() < move.term) {
            move.require(
                    written.equals(move.snapshot),
                    "takes a snapshot from a request of the earlier term %s. Such a request changes"
                            + " nothing.",
                    request.term());
            return; // the rules for all requests apply
        }
        move.require(
                move.answer().orElse(false),
                "rejects a snapshot of the current leader. Even a late one proves a match up to"
                        + " index %s, and the leader waits to hear that.",
                index);
        move.require(
                move.has(index, request.lastIncludedTerm()),
                "accepts a snapshot up to index %s of term %s, and has written neither that"
                        + " snapshot nor that entry.",
                index,
                request.lastIncludedTerm());
        move.require(
                written.equals(move.snapshot) || written.equals(request.snapshot()),
                "writes a snapshot that differs from the leader's in its index, term, voters or"
                        + " data.");
        for (AppendEntries.Reply reply : move.sent(AppendEntries.Reply.class)) {
            move.require(
                    reply.matchIndex() >= index && reply.matchIndex() <= Math.max(index, applied),
                    "replies with matchIndex %s, and the snapshot proves a match up to index %s.",
                    reply.matchIndex(),
                    index);
        }
    }
}
