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

    /// A whole snapshot in one message.
    public InstallSnapshot(long term, String leaderId, Snapshot snapshot, long call) {
        this(
                term,
                leaderId,
                snapshot.lastIncludedIndex(),
                snapshot.lastIncludedTerm(),
                snapshot.voters(),
                0,
                snapshot.data(),
                true,
                call);
    }

    /// The snapshot of a message that carries a whole one.
    public Snapshot snapshot() {
        if (offset != 0 || !done) {
            throw new IllegalStateException("this message has only a chunk of its snapshot");
        }
        return new Snapshot(lastIncludedIndex, lastIncludedTerm, voters, data);
    }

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
