package proglog.raft.sim;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import proglog.raft.AppendEntries;
import proglog.raft.EntryLog;
import proglog.raft.RaftRole;
import proglog.raft.RequestVote;

/// The rules of a [Referee] for giving, asking for and counting votes. Not thread-safe.
final class ElectionRules {

    private final Milestone scope;
    private final Set<String> votes = new HashSet<>(); // that have arrived for the current term
    private boolean hasWon;
    private boolean hasLost; // it has heard another leader of the current term

    ElectionRules(Milestone scope) {
        this.scope = scope;
    }

    /// Whether the server has had the votes of a majority in its current term.
    boolean hasWon() {
        return hasWon;
    }

    void judge(Move move) {
        move.received(RequestVote.class)
                .filter(request -> request.term() >= move.term && move.answer().isPresent())
                .ifPresent(request -> checkVote(request, move));
        EntryLog log = move.raft.log();
        for (RequestVote request : move.sent(RequestVote.class)) {
            move.require(
                    request.lastLogIndex() == move.lastIndex
                            && request.lastLogTerm() == move.lastTerm,
                    "says that its log ends at index %s with term %s, and it ends at index %s with"
                            + " term %s.",
                    request.lastLogIndex(),
                    request.lastLogTerm(),
                    log.lastIndex(),
                    log.lastTerm());
            move.require(
                    move.raft.votedFor().equals(move.raft.id()),
                    "asks for votes, and has not written its own vote. %s",
                    Referee.NO_PRE_VOTE);
        }
        move.require(
                !hasWon
                        || move.received(RequestVote.Reply.class).isEmpty()
                        || log.lastIndex() == move.lastIndex
                        || move.role != RaftRole.LEADER,
                "begins its term a second time. Only a candidate counts votes.");
        count(move);
    }

    private void checkVote(RequestVote request, Move move) {
        String candidate = request.candidateId();
        boolean isFree =
                request.term() > move.term
                        || move.votedFor.isEmpty()
                        || move.votedFor.equals(candidate);
        boolean isUpToDate =
                request.lastLogTerm() == move.lastTerm
                        ? request.lastLogIndex() >= move.lastIndex
                        : request.lastLogTerm() > move.lastTerm;
        if (!move.answer().orElseThrow()) {
            move.require(
                    !isFree || !isUpToDate,
                    "rejects %s, although it has voted for no other server in term %s and that log"
                            + " is up-to-date.",
                    candidate,
                    request.term());
            return;
        }
        move.require(
                isFree,
                "votes a second time in term %s: it has voted for %s.",
                request.term(),
                move.votedFor);
        // While the first leader stays, only its own late request can name an older log.
        move.require(
                isUpToDate || !scope.includes(Milestone.NEW_LEADERS),
                "votes for a log that is less up-to-date, and may lack committed entries. It ends"
                        + " at index %s with term %s, its own at index %s with term %s.",
                request.lastLogIndex(),
                request.lastLogTerm(),
                move.lastIndex,
                move.lastTerm);
        move.require(
                move.raft.votedFor().equals(candidate),
                "says yes to %s, and has not written that vote.",
                candidate);
    }

    private void count(Move move) {
        long term = move.raft.currentTerm();
        if (term != move.term) {
            votes.clear();
            hasWon = false;
            hasLost = false;
        }
        hasLost |= move.received.filter(Move::isOfLeader).filter(m -> m.term() == term).isPresent();
        boolean isVote =
                move.received(RequestVote.Reply.class)
                        .filter(reply -> reply.term() == term && reply.voteGranted())
                        .filter(reply -> votes.add(reply.from()))
                        .isPresent();
        if (move.raft.votedFor().equals(move.raft.id())) {
            votes.add(move.raft.id());
            hasWon |= !hasLost && isMajority(move.voters);
        }
        boolean leads =
                move.raft.role() == RaftRole.LEADER || !move.sent(AppendEntries.class).isEmpty();
        move.require(
                hasWon || !leads || !hasLost,
                "leads term %s, although it has heard another leader of that term. A candidate that"
                        + " hears the leader follows it, and counts no more votes.",
                term);
        move.require(
                hasWon || !leads,
                "acts as the leader of term %s without the votes of a majority in that term. The"
                        + " voters are %s.",
                term,
                move.voters);
        move.require(
                leads || !hasWon || !isVote || move.role != RaftRole.CANDIDATE,
                "has the votes of a majority of %s, and sends no AppendEntries at once.",
                move.voters);
    }

    private boolean isMajority(List<String> voters) {
        return voters.stream().filter(votes::contains).count() > voters.size() / 2;
    }
}
