package proglog.raft;

import java.util.List;

/// Invoked by leader to replicate log entries (§5.3); also used as heartbeat (§5.2). Immutable.
///
/// @param term leader's term
/// @param leaderId so follower can redirect clients
/// @param prevLogIndex index of log entry immediately preceding new ones
/// @param prevLogTerm term of prevLogIndex entry
/// @param entries log entries to store (empty for heartbeat; may send more than one for efficiency)
/// @param leaderCommit leader's commitIndex
/// @param call any number that the leader chooses, or 0 if it needs none. The reply repeats it, so
///   that a leader can tell what a reply belongs to
public record AppendEntries(
        long term,
        String leaderId,
        long prevLogIndex,
        long prevLogTerm,
        List<LogEntry> entries,
        long leaderCommit,
        long call)
        implements Message.Request {

    @Override
    public String from() {
        return leaderId;
    }

    /// Immutable.
    ///
    /// @param term currentTerm, for leader to update itself
    /// @param success true if follower contained entry matching prevLogIndex and prevLogTerm
    /// @param matchIndex with success, the request has proven the two logs equal up to this index.
    ///   In a rejection it is free for a hint of the design's choice, and acknowledges nothing
    /// @param call number of the call that this answers
    public record Reply(long term, String from, boolean success, long matchIndex, long call)
            implements Message.Reply {}
}
