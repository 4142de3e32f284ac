package proglog.raft;

import proglog.Bytes;

/// Invoked by leader to send chunks of a snapshot to a follower. Leaders always send chunks in
/// order (§7). Immutable.
///
/// @param term leader's term
/// @param leaderId so follower can redirect clients
/// @param lastIncludedIndex the snapshot replaces all entries up through and including this index
/// @param lastIncludedTerm term of lastIncludedIndex
/// @param voters the cluster configuration at lastIncludedIndex
/// @param offset byte offset where chunk is positioned in the snapshot
/// @param data raw bytes of the snapshot chunk, starting at offset
/// @param done true if this is the last chunk
/// @param call number of this call; the reply repeats it
public record InstallSnapshot(
        long term,
        String leaderId,
        long lastIncludedIndex,
        long lastIncludedTerm,
        VoterSet voters,
        int offset,
        Bytes data,
        boolean done,
        long call)
        implements Message.Request {

    @Override
    public String from() {
        return leaderId;
    }

    /// Answers a chunk that was not the last one; what answers the last one is an
    /// [AppendEntries.Reply]. Immutable.
    ///
    /// @param term currentTerm, for leader to update itself
    /// @param lastIncludedIndex the snapshot that the chunk belongs to
    /// @param offset where the chunk that the follower needs next begins
    /// @param call number of the call that this answers
    public record Reply(long term, String from, long lastIncludedIndex, int offset, long call)
            implements Message.Reply {}
}
