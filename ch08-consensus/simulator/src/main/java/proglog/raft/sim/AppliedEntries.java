package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import proglog.raft.LogEntry;
import proglog.raft.Snapshot;

/// What the servers have applied, which must be the same on all: State Machine Safety. Not
/// thread-safe.
final class AppliedEntries {

    private final ClientHistory history;
    private final long firstIndex;
    private final List<LogEntry> entries = new ArrayList<>(); // from firstIndex on
    private final List<MachineState> states =
            new ArrayList<>(List.of(MachineState.EMPTY)); // before each of them, and after the last

    AppliedEntries(ClientHistory history, long firstIndex) {
        this.firstIndex = firstIndex;
        this.history = history;
    }

    /// A server applies the entry after those that it has applied before.
    void apply(String server, LogEntry entry) {
        if (entry.index() == firstIndex + entries.size()) {
            entries.add(entry);
            states.add(next(entry));
            return;
        }
        LogEntry other = entries.get((int) (entry.index() - firstIndex));
        if (!other.equals(entry)) {
            throw new PropertyViolation(
                    RaftProperty.STATE_MACHINE_SAFETY,
                    Sentence.of(
                            "%s applies %s at index %s, where another server has applied %s.",
                            server,
                            ServerView.describe(entry),
                            entry.index(),
                            ServerView.describe(other)));
        }
    }

    private MachineState next(LogEntry entry) {
        MachineState last = states.getLast();
        if (!(entry.content() instanceof LogEntry.Command command)
                || !MachineState.isValue(command.bytes())) {
            return last;
        }
        int value = MachineState.value(command.bytes());
        history.appended(value, last.values());
        return last.with(value);
    }

    /// A server replaces its state by that of a snapshot.
    void restore(String server, Snapshot snapshot) {
        long index = snapshot.lastIncludedIndex();
        if (index >= firstIndex + entries.size() || !state(index).isIn(snapshot.data())) {
            throw new PropertyViolation(
                    RaftProperty.STATE_MACHINE_SAFETY,
                    Sentence.of(
                            "%s restores a snapshot up to index %s that is not what was applied up"
                                    + " to there.",
                            server, index));
        }
    }

    /// The state after the entry at `index`.
    MachineState state(long index) {
        return states.get((int) Math.max(0, index - firstIndex + 1));
    }
}
