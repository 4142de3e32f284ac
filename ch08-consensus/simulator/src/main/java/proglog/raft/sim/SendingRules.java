package proglog.raft.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.Bytes;
import proglog.raft.AppendEntries;
import proglog.raft.EntryLog;
import proglog.raft.Message;
import proglog.raft.OutgoingMessage;
import proglog.raft.RequestVote;

/// The rules of a [Referee] about whom a Raft from an empty class sends to, and on what occasion.
/// Not thread-safe.
final class SendingRules {

    /// What a leader and one follower have told each other.
    private static final class Exchange {
        private Optional<AppendEntries.Reply> best = Optional.empty(); // acknowledgement
        private boolean hasRejected; // then a design may need to hear the same again
        private long sentIndex;
        private long sentCommit;
    }

    private final Map<String, Exchange> exchanges = new HashMap<>(); // by follower

    void judge(Move move) {
        if (move.raft.currentTerm() != move.term) {
            exchanges.clear();
            checkCandidate(move);
        }
        exchanges.keySet().retainAll(move.voters);
        int replies =
                move.sent(RequestVote.Reply.class).size()
                        + move.sent(AppendEntries.Reply.class).size();
        move.require(
                replies <= (move.received(Message.Request.class).isPresent() ? 1 : 0),
                "sends a reply too many. A request gets one reply, and nothing else gets any.");
        boolean isOldNews =
                move.received(AppendEntries.Reply.class)
                        .filter(reply -> reply.term() == move.term)
                        .map(this::note)
                        .orElse(false);
        for (OutgoingMessage sent : move.sent) {
            move.require(
                    !Move.isOfLeader(sent.message()) || isFollower(sent.to(), move),
                    "sends to %s, which is not among its voters. A leader stops sending to a voter"
                            + " that it has removed.",
                    sent.to());
            if (sent.message() instanceof AppendEntries request) {
                checkRequest(sent.to(), request, isOldNews, move);
            }
        }
    }

    private static void checkCandidate(Move move) {
        List<String> asked =
                move.sent.stream()
                        .filter(sent -> sent.message() instanceof RequestVote)
                        .map(OutgoingMessage::to)
                        .distinct()
                        .sorted()
                        .toList();
        move.require(
                asked.isEmpty()
                        || asked.equals(
                                move.voters.stream()
                                        .filter(voter -> !voter.equals(move.raft.id()))
                                        .toList()),
                "asks %s for votes, and by what it has written the voters are %s.",
                asked,
                move.voters);
    }

    // A leader may tell a voter of its removal until that is committed.
    private static boolean isFollower(String server, Move move) {
        EntryLog log = move.raft.log();
        long settled = Math.max(move.commitIndex, log.snapshot().lastIncludedIndex());
        return log.voters().contains(server)
                || move.raft.snapshot(settled, Bytes.EMPTY).voters().contains(server);
    }

    /// Returns whether `reply` acknowledges only what was acknowledged before.
    private boolean note(AppendEntries.Reply reply) {
        Exchange exchange = with(reply.from());
        exchange.hasRejected |= !reply.success();
        boolean isOld =
                exchange.best
                        .filter(best ->
                                best.call() == reply.call()
                                        && best.matchIndex() >= reply.matchIndex())
                        .isPresent();
        if (!isOld) {
            exchange.best = Optional.of(reply);
        }
        return isOld && !exchange.hasRejected;
    }

    private void checkRequest(String to, AppendEntries request, boolean isOldNews, Move move) {
        Exchange exchange = with(to);
        long index = request.prevLogIndex() + request.entries().size();
        move.require(
                !isOldNews
                        || exchange.hasRejected
                        || index > exchange.sentIndex
                        || request.leaderCommit() > exchange.sentCommit,
                "answers a reply that told it nothing new, and sends %s nothing new. So duplicates"
                        + " breed more duplicates.",
                to);
        exchange.sentIndex = Math.max(exchange.sentIndex, index);
        exchange.sentCommit = Math.max(exchange.sentCommit, request.leaderCommit());
    }

    private Exchange with(String follower) {
        return exchanges.computeIfAbsent(follower, _ -> new Exchange());
    }
}
