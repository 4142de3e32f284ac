package proglog.topics.decisions;

import java.util.Optional;
import proglog.topics.v1.ReplicaEntry;

/// What a step has found in the directory of a closed replica. Immutable.
///
/// @param ticket 0 if there is none that can be read
/// @param isUnopened whether the replica has not taken part in its group since it got its ticket
/// @param isSeparated whether the files are known to be those of the last partition with their id
/// @param group the Raft group whose log it has; empty if that is unknown
/// @param hasConflictNote whether a leader lacked entries that are committed here
/// @param hasDamageNote whether the engine has noted corruption
/// @param hadClusterConflict whether the node has set its default log aside for such a conflict
/// @param aside the files that were set aside last, if they have a log
public record FileView(
        long ticket,
        boolean hasLog,
        boolean isUnopened,
        boolean isSeparated,
        String group,
        boolean hasConflictNote,
        boolean hasDamageNote,
        boolean hadClusterConflict,
        Optional<FileView> aside) {

    /// Whether these are the files that the catalogue means by the ticket of `replica`.
    public boolean areClaimedBy(ReplicaEntry replica) {
        return ticket != 0 && ticket == replica.getTicket() && (hasLog || isUnopened);
    }

    /// Whether a new generation may begin with these files.
    public boolean maySeed(ReplicaEntry seed) {
        return hasLog || seed.getMayBeEmpty();
    }
}
