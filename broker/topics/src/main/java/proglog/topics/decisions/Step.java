package proglog.topics.decisions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import proglog.topics.v1.Claim;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// Work that waits for the disk or for other nodes. A lane has one step at most for each `id`,
/// which is that of a partition, or in [Lane#CHORES] the number of the chore. Immutable.
public record Step(Lane lane, long id, Work work) implements NodeAction {

    /// Each kind of step has its own lane, because one kind may wait for another. Most lanes run
    /// more steps at once than a node has CPUs, because their steps mostly wait for peers.
    public enum Lane {
        FILES("log-replica", 16, 5),
        CLAIMS("log-claim", 64, 10),
        ELECTIONS("log-election", 32, 5),
        VOTERS("log-voters", 16, 10),
        BALANCE("log-balance", 8, 10),
        ENTRIES("log-entry", 16, 5),
        BARRIERS("log-barrier", Integer.MAX_VALUE, 5), // they need no thread
        CHORES("log-chore", Integer.MAX_VALUE, 5);

        public final String thread;
        public final int limit;
        final long stallNanos;

        Lane(String thread, int limit, int stallSeconds) {
            this.thread = thread;
            this.limit = limit;
            this.stallNanos = Duration.ofSeconds(stallSeconds).toNanos();
        }
    }

    /// What a step does. Unless its comment names another result, it ends as [Done] or [Failed].
    public sealed interface Work {}

    /// Changes the files of a closed replica, and ends as [Found].
    ///
    /// @param partition empty if it is deleted
    /// @param corruption for the server log
    public record OnFiles(FileChange change, Optional<PartitionEntry> partition, String corruption)
            implements Work {}

    /// What [OnFiles] does. Files that are *kept* stay until an operator deletes them, and files
    /// that are *set aside* replace those that were set aside before.
    public enum FileChange {
        NONE,
        /// Sets a log aside, and writes a new random ticket and blank files.
        NEW_TICKET,
        /// Finishes a [#NEW_TICKET] that may have been interrupted.
        COMPLETE,
        /// Keeps files that may be the last with an acknowledged record.
        KEEP_LAST,
        /// Keeps the files of another partition with the same id.
        KEEP_SHARED,
        /// The same for the files that were set aside.
        KEEP_SHARED_ASIDE,
        /// Keeps a log as [#KEEP_SHARED] does, and takes back the files that were set aside.
        TAKE_BACK,
        MARK_SEPARATED,
        SET_ASIDE_CORRUPT,
        /// Sets the files of an earlier generation aside.
        SET_ASIDE_FORMER,
        DELETE,
        /// Also deletes the files that were set aside.
        DELETE_ALL
    }

    /// Syncs the name of the replica's directory, and stores its ticket in the catalogue, as
    /// `PartitionEdit.of` says.
    public record StoreClaim(Claim claim) implements Work {}

    /// Makes the closed replica the only voter of a new generation, and stores that and its ticket
    /// in the catalogue. It writes a ticket if the files have none.
    public record Seed(PartitionEntry partition) implements Work {}

    /// Opens `replica`, or ends as [Corrupt].
    ///
    /// @param needsVote whether a log without the file `vote` is corrupt
    public record Open(PartitionEntry partition, ReplicaEntry replica, boolean needsVote)
            implements Work {}

    public record Close() implements Work {}

    /// Makes the replica a candidate unless it is past `term`. The step keeps its place in the lane
    /// until the replica knows a leader, or for two seconds.
    public record StartElection(long term) implements Work {}

    /// Makes the replica the leader of term 1 without an election, unless it has left that term. It
    /// keeps its place in the lane like [StartElection]. Only a [Birth] allows it.
    public record LeadFirstTerm() implements Work {}

    /// Makes the leader step down if no majority has responded within `silence`.
    public record CheckQuorum(Duration silence) implements Work {}

    /// Transfers the leadership to the first of `successors` that can take over at once.
    public record Transfer(List<String> successors) implements Work {}

    /// Takes `change`, if the replica leads and a current catalogue has exactly `partition`: this
    /// node's catalogue may be behind that of the last leader.
    public record ChangeVoters(PartitionEntry partition, VoterStep change) implements Work {}

    /// Appends the entry that a replica of a quiet partition needs to free its disk.
    public record ProposeEntry() implements Work {}

    /// Waits until the replica has applied all that is committed. It fails if it is no voter.
    public record Barrier(long beganNanos) implements Work {}

    /// Work for the whole node.
    public enum Chore implements Work {
        /// Waits until the catalogue is current.
        LOAD,
        /// Ends as [Listed].
        LIST_FILES,
        /// Adopts the catalogue of a node that reports a later one.
        FETCH_CATALOGUE,
        /// Stores what the registry lacks.
        REGISTER
    }

    /// Stores the changes of a `Replacement`. It fails if that has changes but none is stored.
    public record Reassign(Set<String> lost) implements Work {}

    /// How a step has ended.
    public sealed interface Result {}

    public record Done() implements Result {}

    /// The step may have had all of its effect, a part, or none.
    public record Failed(String reason) implements Result {}

    public record Found(FileView files) implements Result {}

    public record Corrupt(FileView files, String corruption) implements Result {}

    /// The partitions of which the node has files.
    public record Listed(List<Long> ids) implements Result {}
}
