package proglog.topics.decisions;

import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// What this process knows of the origin of a replica's files. It is never stored, so a restart and
/// a copy of the disk begin without it. Not thread-safe.
///
/// The replica has the *birthright*, and may lead term 1 without an election, only if no replica
/// can have done that before. `docs/development/births.md` has the argument.
final class Birth {

    private long drawn; // the ticket that this process has drawn, until the replica is opened
    private long complete; // the ticket whose files this process has made durable

    /// `change` has ended with `files`.
    void see(Step.FileChange change, FileView files) {
        if (change == Step.FileChange.NEW_TICKET) {
            // After a conflict in the default log, the catalogue may have lost an earlier ticket.
            drawn = files.hadClusterConflict() ? 0 : files.ticket();
        }
        if (change == Step.FileChange.NEW_TICKET || change == Step.FileChange.COMPLETE) {
            complete = files.ticket();
        }
    }

    /// Whether no power cut can take the `files` of a ticket, so that the catalogue may store it.
    boolean isComplete(FileView files) {
        return files.ticket() == complete;
    }

    /// Whether `opening` on the node `self` gets the birthright. No later one does.
    boolean takeRight(Step.Open opening, String self) {
        boolean isNew =
                drawn != 0
                        && opening.replica().getTicket() == drawn
                        && opening.replica().getPhase() == Phase.PHASE_FOUNDER;
        drawn = 0;
        return isNew && opening.partition().getFirstLeader().equals(self);
    }

    /// The term in which the replicas of `partition` begin.
    static long firstTerm(PartitionEntry partition) {
        return Assignments.isBorn(partition) ? 1 : 0;
    }
}
