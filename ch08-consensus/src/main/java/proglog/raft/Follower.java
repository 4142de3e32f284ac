package proglog.raft;

/// Responds to RPCs from candidates and leaders: figure 2, "RequestVote RPC" and "AppendEntries
/// RPC". A server does this in every role. Not thread-safe.
final class Follower implements ServerRole {

    private final ServerState state;

    Follower(ServerState state) {
        this.state = state;
    }

    /// Responds to a candidate that asks for this server's vote.
    void answer(RequestVote request) {
        // 1. Reply false if term < currentTerm (§5.1)
        boolean isCurrent = request.term() >= state.currentTerm();
        // 2. If votedFor is null or candidateId, and candidate's log is at least as up-to-date as
        // receiver's log, grant vote (§5.2, §5.4)
        boolean isFree =
                state.votedFor().equals(ServerState.NOBODY)
                        || state.votedFor().equals(request.candidateId());
        boolean granted =
                isCurrent
                        && isFree
                        && state.log().isUpToDate(request.lastLogIndex(), request.lastLogTerm());
        if (granted) {
            state.voteFor(request.candidateId());
            state.timer().reset();
        }
        state.sendOnceStored(
                request.candidateId(),
                new RequestVote.Reply(state.currentTerm(), state.id(), granted));
    }

    /// Accepts a leader's entries if the log before them matches the leader's log.
    void accept(AppendEntries request) {
        EntryLog log = state.log();
        // 1. Reply false if term < currentTerm (§5.1)
        boolean isCurrent = request.term() >= state.currentTerm();
        // 2. Reply false if log doesn't contain an entry at prevLogIndex whose term matches
        // prevLogTerm (§5.3)
        boolean success = isCurrent && log.contains(request.prevLogIndex(), request.prevLogTerm());
        long matchIndex = 0;
        if (success) {
            for (LogEntry entry : request.entries()) {
                if (!log.contains(entry.index(), entry.term())) {
                    // 3. If an existing entry conflicts with a new one (same index but different
                    // terms), delete the existing entry and all that follow it (§5.3)
                    log.deleteFrom(entry.index());
                    // 4. Append any new entries not already in the log
                    log.append(entry);
                }
            }
            matchIndex = request.prevLogIndex() + request.entries().size();
            // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last
            // new entry)
            state.commitUpTo(Math.min(request.leaderCommit(), matchIndex));
        } else if (isCurrent) {
            matchIndex = log.lastPossibleMatch(request.prevLogIndex());
        }
        state.sendOnceStored(
                request.leaderId(),
                new AppendEntries.Reply(
                        state.currentTerm(), state.id(), success, matchIndex, request.call()));
    }
}
