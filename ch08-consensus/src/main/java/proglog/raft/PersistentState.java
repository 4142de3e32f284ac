package proglog.raft;

import java.util.List;

/// What a server finds on its disk when it starts. Immutable.
///
/// @param currentTerm latest term server has seen
/// @param votedFor candidate that received its vote in that term, or an empty name
/// @param snapshot the state before the first entry
/// @param entries all log entries after the snapshot
public record PersistentState(
        long currentTerm, String votedFor, Snapshot snapshot, List<LogEntry> entries) {

    /// The state of a server whose disk is new: a founder of a cluster of `voters`, or one that
    /// joins a cluster later, with [VoterSet#NONE].
    public static PersistentState initial(VoterSet voters) {
        return new PersistentState(0, ServerState.NOBODY, Snapshot.initial(voters), List.of());
    }
}
