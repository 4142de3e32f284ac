package proglog.raft;

/// Asks the leader how far a server must have applied the log before it may answer a linearizable
/// read (thesis, section 6.4). Immutable.
///
/// @param term the sender's term
/// @param from the server that will answer the read
/// @param read its number for the read
public record ReadIndex(long term, String from, long read) implements Message.Request {

    /// Immutable.
    ///
    /// @param read the number of the read that this answers
    /// @param readIndex the read may be answered once this index is applied
    public record Reply(long term, String from, long read, long readIndex)
            implements Message.Reply {}
}
