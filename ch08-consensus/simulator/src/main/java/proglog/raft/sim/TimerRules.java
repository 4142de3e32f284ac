package proglog.raft.sim;

import static proglog.raft.RaftServer.ELECTION_TICKS;
import static proglog.raft.RaftServer.HEARTBEAT_TICKS;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import proglog.raft.OutgoingMessage;
import proglog.raft.RaftDriver;
import proglog.raft.RaftRole;
import proglog.raft.RequestVote;

/// The rules of a [Referee] for a server that counts ticks itself. Each upper limit has a tick to
/// spare, so that `>` and `>=` are both right. Not thread-safe.
final class TimerRules {

    /// After so many ticks, any timer has run out.
    static final int MOST_TICKS = 2 * ELECTION_TICKS + 1;

    private static final String NO_STEPPING_DOWN =
            "The lesson rules out that a leader steps down before it sees a later term.";

    private final Map<String, Long> sentTicks = new HashMap<>(); // by follower: the last request
    private final Set<String> deniers = new HashSet<>(); // of its last election
    private final CatchUpRule catchUp = new CatchUpRule();
    private long begunTicks; // the earliest tick at which the running timeout can have begun
    private long resetTicks; // the latest such tick
    private boolean hadWon;

    void judge(Move move, RaftDriver.Activity activity, boolean hasWon) {
        long now = activity.ticks();
        boolean isVoter = move.voters.contains(move.raft.id());
        boolean runs =
                move.raft.currentTerm() > move.term && move.raft.votedFor().equals(move.raft.id());
        move.require(
                !runs || isVoter,
                "starts an election, but is not a voter according to its own log.");
        move.require(
                !runs || move.role != RaftRole.LEADER,
                "leads, and starts an election. A leader has no election timeout. %s",
                NO_STEPPING_DOWN);
        move.received(RequestVote.Reply.class)
                .filter(reply -> reply.term() == move.term && !reply.voteGranted())
                .ifPresent(reply -> deniers.add(reply.from()));
        boolean hasLost =
                move.role == RaftRole.CANDIDATE && 2 * deniers.size() >= move.voters.size();
        move.require(
                !runs || hasLost || move.voters.size() == 1 || now - begunTicks >= ELECTION_TICKS,
                "starts an election after only %s ticks. A new timeout of at least %s ticks begins"
                        + " when a server starts, runs, grants a vote, hears the leader or stops"
                        + " leading.",
                now - begunTicks,
                ELECTION_TICKS);
        move.require(
                hadWon || !isVoter || now - resetTicks <= MOST_TICKS,
                "has waited more than %s ticks without starting an election. Only the current"
                        + " leader, a vote that it gives and its own election begin a new"
                        + " timeout; a request that it rejects does not.",
                2 * ELECTION_TICKS);
        if (runs || move.role == RaftRole.LEADER || hearsLeaderOrVotes(move)) {
            begunTicks = now;
            resetTicks = now;
        } else if (hadWon || !isVoter) {
            resetTicks = now;
        }
        if (runs) {
            deniers.clear();
        }
        hadWon = hasWon;
        checkHeartbeats(move, now);
        catchUp.judge(move, now);
    }

    private static boolean hearsLeaderOrVotes(Move move) {
        return move.received.filter(Move::isOfLeader).filter(m -> m.term() >= move.term).isPresent()
                || (move.received(RequestVote.class).isPresent() && move.answer().orElse(false));
    }

    private void checkHeartbeats(Move move, long now) {
        if (move.raft.role() != RaftRole.LEADER) {
            sentTicks.clear();
            return;
        }
        sentTicks.keySet().retainAll(move.raft.log().voters().servers());
        for (String voter : move.raft.log().voters().servers()) {
            move.require(
                    voter.equals(move.raft.id())
                            || now - sentTicks.computeIfAbsent(voter, _ -> now)
                                    <= HEARTBEAT_TICKS + 1,
                    "leads, and has sent the voter %s no AppendEntries for more than %s ticks. %s",
                    voter,
                    HEARTBEAT_TICKS,
                    NO_STEPPING_DOWN);
        }
        for (OutgoingMessage sent : move.sent) {
            if (Move.isOfLeader(sent.message())) {
                sentTicks.put(sent.to(), now);
            }
        }
    }
}
