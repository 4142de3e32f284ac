package proglog.consensus;

import java.util.Map;
import java.util.OptionalLong;
import proglog.Consistency;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.consensus.positions.PositionCommand;
import proglog.consensus.positions.SavedPositions;
import proglog.consensus.records.ReadConsistency;
import proglog.consensus.routing.AppendLimits;

/// The positions of consumers, saved under their names for the whole cluster. They are replicated
/// like records, and as safe. For many threads.
///
/// The cluster keeps [#MAX_NAMES] at most, and forgets the one that was saved longest ago. The
/// later of two saves counts, even if its offset is lower.
public final class Positions {

    /// The greatest number of names.
    public static final int MAX_NAMES = SavedPositions.MAX_NAMES;

    /// The greatest length of a name, in UTF-8.
    public static final int MAX_NAME_BYTES = PositionCommand.MAX_NAME_BYTES;

    private final Consensus<OffsetRange> consensus;
    private final LogStateMachine machine;
    private final ReadConsistency readConsistency;
    private final ReplicatedLogConfig config;

    Positions(
            Consensus<OffsetRange> consensus,
            LogStateMachine machine,
            ReadConsistency readConsistency,
            ReplicatedLogConfig config) {
        this.consensus = consensus;
        this.machine = machine;
        this.readConsistency = readConsistency;
        this.config = config;
    }

    /// Saves `offset` under `name`, if this node leads. Returns when a majority has stored it.
    ///
    /// Fails with [NotLeaderException] if this node does not lead. After an
    /// [proglog.OutcomeUnknownException] the save may be repeated, unless another consumer uses the
    /// same name.
    public void save(String name, long offset, Deadline deadline) {
        if (offset == PositionCommand.DELETED) {
            throw new IllegalArgumentException("the offset %s is reserved".formatted(offset));
        }
        propose(name, offset, deadline);
    }

    /// Forgets the position of `name`, as [#save] stores one. A node that does not know this method
    /// yet stores an offset past the end of any log instead.
    public void delete(String name, Deadline deadline) {
        propose(name, PositionCommand.DELETED, deadline);
    }

    private void propose(String name, long offset, Deadline deadline) {
        if (name.equals(SavedPositions.LOG_ID)) {
            throw new IllegalArgumentException("the name '%s' is reserved".formatted(name));
        }
        PositionCommand command = new PositionCommand(name, offset);
        AppendLimits.requireTime(deadline);
        Leadership now = consensus.leadership();
        if (!now.isSelf()) {
            throw new NotLeaderException(config.self().name(), now.leader());
        }
        Deadline most = deadline.atMost(config.patience());
        most.await(consensus.propose(now.term(), command.encode()));
    }

    /// The latest position of `name`: the result includes every save that was acknowledged before
    /// this call. Works on every node.
    public OptionalLong find(String name, Deadline deadline) {
        readConsistency.await(Consistency.LINEARIZABLE, deadline);
        return name.equals(SavedPositions.LOG_ID) ? OptionalLong.empty() : machine.position(name);
    }

    /// The latest positions of all names, as [#find] returns each. Works on every node.
    public Map<String, Long> all(Deadline deadline) {
        readConsistency.await(Consistency.LINEARIZABLE, deadline);
        return machine.positions();
    }

    /// The positions that this node has applied, without asking any other.
    public Map<String, Long> applied() {
        return machine.positions();
    }

    /// The id of the log, as far as this node has applied it; 0 if there is none yet.
    public long logId() {
        return machine.position(SavedPositions.LOG_ID).orElse(0);
    }
}
