package proglog.topics.decisions;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An entry of a Raft log, and through the entries before it that whole log. Logs share their
/// entries, so two logs match where they have the same object. Immutable.
///
/// A set of nodes is an `int` with one bit for each node.
final class LogEntry {

    /// The log of a replica that is no founder.
    static final LogEntry NONE = founding(0);

    private final @Nullable LogEntry before;
    final int index;
    final long term;
    final int records; // in the whole log
    final int voters;
    final int formerVoters; // during a joint configuration; else the same

    private LogEntry(@Nullable LogEntry before, long term, int records, int voters, int former) {
        this.before = before;
        this.index = before == null ? 0 : before.index + 1;
        this.term = term;
        this.records = records;
        this.voters = voters;
        this.formerVoters = former;
    }

    /// An empty log with its first configuration.
    static LogEntry founding(int voters) {
        return new LogEntry(null, 0, 0, voters, voters);
    }

    LogEntry then(long inTerm, int newRecords) {
        return new LogEntry(this, inTerm, records + newRecords, voters, formerVoters);
    }

    /// The entry that begins a change to `next`, or ends it if `next` are the voters already.
    LogEntry thenVoters(long inTerm, int next) {
        return new LogEntry(this, inTerm, records, next, voters);
    }

    /// The entry at `wanted`, or this one if the log is shorter.
    LogEntry at(int wanted) {
        LogEntry entry = this;
        while (entry.index > wanted) {
            entry = Objects.requireNonNull(entry.before);
        }
        return entry;
    }

    boolean contains(LogEntry other) {
        return other.index == 0 || at(other.index) == other;
    }

    boolean isAtLeast(LogEntry other) {
        return term > other.term || (term == other.term && index >= other.index);
    }

    boolean isJoint() {
        return voters != formerVoters;
    }

    int members() {
        return voters | formerVoters;
    }

    boolean isMajority(int nodes) {
        return 2 * Integer.bitCount(nodes & voters) > Integer.bitCount(voters)
                && 2 * Integer.bitCount(nodes & formerVoters) > Integer.bitCount(formerVoters);
    }
}
