package proglog.raft;

/// Invoked by candidates to gather votes (§5.2). Immutable.
///
/// @param term candidate's term
/// @param candidateId candidate requesting vote
/// @param lastLogIndex index of candidate's last log entry (§5.4)
/// @param lastLogTerm term of candidate's last log entry (§5.4)
public record RequestVote(long term, String candidateId, long lastLogIndex, long lastLogTerm)
        implements Message.Request {

    @Override
    public String from() {
        return candidateId;
    }

    /// Immutable.
    ///
    /// @param term currentTerm, for candidate to update itself
    /// @param voteGranted true means candidate received vote
    public record Reply(long term, String from, boolean voteGranted) implements Message.Reply {}
}
