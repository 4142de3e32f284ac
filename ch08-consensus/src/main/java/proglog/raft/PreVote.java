package proglog.raft;

/// Asks whether a server would vote for the sender in the next term (thesis, section 9.6).
/// Immutable.
///
/// @param term the sender's term, which it has not incremented yet
/// @param candidateId server that considers an election
/// @param lastLogIndex index of its last log entry
/// @param lastLogTerm term of its last log entry
public record PreVote(long term, String candidateId, long lastLogIndex, long lastLogTerm)
        implements Message.Request {

    @Override
    public String from() {
        return candidateId;
    }

    /// Immutable. Promises nothing.
    ///
    /// @param voteGranted true means that the server would vote for the candidate
    public record Reply(long term, String from, boolean voteGranted) implements Message.Reply {}
}
