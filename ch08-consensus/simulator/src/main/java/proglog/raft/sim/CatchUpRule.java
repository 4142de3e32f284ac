package proglog.raft.sim;

import java.util.HashMap;
import java.util.Map;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.OutgoingMessage;
import proglog.raft.RaftRole;

/// A leader sends a follower its next entries without waiting for a heartbeat. Only a reply to the
/// latest request counts, since a design may ignore other replies. Not thread-safe.
final class CatchUpRule {

    private static final int MOST_TICKS = 2; // for a design that sends only on ticks

    /// A request that carries the log up to `index`; 0 for a heartbeat.
    private record Sent(long call, long index) {}

    // All by follower.
    private final Map<String, Sent> latest = new HashMap<>();
    private final Map<String, Long> acknowledged = new HashMap<>();
    private final Map<String, Long> waitingSinceTicks = new HashMap<>();

    void judge(Move move, long now) {
        if (move.raft.role() != RaftRole.LEADER) {
            latest.clear();
            acknowledged.clear();
        }
        move.received(AppendEntries.Reply.class)
                .filter(reply -> reply.success() && reply.term() == move.term)
                .ifPresent(reply -> note(reply, move, now));
        if (move.raft.role() == RaftRole.LEADER) {
            requireNoneWaits(move, now - 1); // one step may hold all ticks up to a heartbeat
        }
        for (OutgoingMessage sent : move.sent) {
            if (sent.message() instanceof AppendEntries request) {
                long index = request.entries().isEmpty() ? 0 : request.entries().getLast().index();
                latest.put(sent.to(), new Sent(request.call(), index));
                waitingSinceTicks.remove(sent.to());
            } else if (sent.message() instanceof InstallSnapshot request) {
                latest.put(sent.to(), new Sent(request.call(), request.lastIncludedIndex()));
                waitingSinceTicks.remove(sent.to());
            }
        }
        latest.keySet().retainAll(move.raft.log().voters().servers());
        waitingSinceTicks.keySet().retainAll(latest.keySet());
        requireNoneWaits(move, now);
    }

    private void requireNoneWaits(Move move, long now) {
        waitingSinceTicks.forEach((follower, since) ->
                move.require(
                        now - since < MOST_TICKS,
                        "has a reply which shows that %s lacks more entries, and does not send"
                                + " them. Do not wait for the next heartbeat.",
                        follower));
    }

    private void note(AppendEntries.Reply reply, Move move, long now) {
        Sent request = latest.get(reply.from());
        if (request != null
                && reply.call() == request.call()
                && reply.matchIndex() == request.index()
                && reply.matchIndex() > acknowledged.getOrDefault(reply.from(), 0L)
                && reply.matchIndex() < move.lastIndex) {
            waitingSinceTicks.put(reply.from(), now);
        }
        acknowledged.merge(reply.from(), reply.matchIndex(), Math::max);
    }
}
