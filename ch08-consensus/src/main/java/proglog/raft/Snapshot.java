package proglog.raft;

import proglog.Bytes;

/// The state machine's state after an entry, which replaces the log up to there (§7). Immutable.
///
/// @param lastIncludedIndex the index of that entry; 0 for the state before the first entry
/// @param lastIncludedTerm its term
/// @param voters the latest cluster configuration up to there
/// @param data the state, as the state machine wrote it
public record Snapshot(long lastIncludedIndex, long lastIncludedTerm, VoterSet voters, Bytes data) {

    /// The beginning of a new log, in a cluster founded by `voters`.
    public static Snapshot initial(VoterSet voters) {
        return new Snapshot(0, 0, voters, Bytes.EMPTY);
    }
}
