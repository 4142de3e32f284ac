package proglog.consensus.jraft.log;

import java.util.Optional;
import java.util.function.LongFunction;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;

/// Tracks how far the entries on disk match the entries that Raft has committed. Thread-safe; only
/// one thread applies entries.
///
/// JRaft replaces entries in memory first, and applies the new ones while the disk still has the
/// old entries, for as long as the truncation runs or waits for space. So an index alone proves
/// nothing.
///
/// All entries of a term come from one leader. If the disk has an entry of the last applied entry's
/// term, then the disk up to there and the applied entries are both prefixes of that leader's log,
/// and are equal as far as both reach (the Log Matching Property, section 5.3 of Raft's paper).
public final class CommittedPrefix {

    /// A committed entry.
    public record Applied(long index, long term) {

        public static final Applied NONE = new Applied(0, 0);
    }

    private final LongFunction<Optional<LogEnd>> endOfTerm;
    private volatile Applied applied = Applied.NONE; // written by the thread that applies
    private volatile LogEnd found = LogEnd.START; // by the last search; any thread may replace it

    /// @param endOfTerm finds the end of the disk's entries of a term, if it has any
    CommittedPrefix(LongFunction<Optional<LogEnd>> endOfTerm) {
        this.endOfTerm = endOfTerm;
    }

    /// Records a committed entry, before the state machine learns of it.
    public void applies(long index, long term) {
        applied = new Applied(index, term);
    }

    /// The index of the entry that is being applied, or was last.
    public long appliedIndex() {
        return applied.index();
    }

    /// The end of the log prefix whose applied entries are committed, on a disk that ends at `end`.
    /// The prefix is empty while the disk has no entry of the applied entry's term.
    LogEnd of(LogEnd end) {
        return of(applied, end);
    }

    /// The last applied entry that a disk which ends at `end` is known to have.
    public Applied lastOnDisk(LogEnd end) {
        Applied last = applied;
        long index = Math.min(last.index(), of(last, end).nextIndex() - 1);
        return index == 0 ? Applied.NONE : new Applied(index, last.term());
    }

    private LogEnd of(Applied last, LogEnd end) {
        if (last.index() == 0 || last.term() == end.term()) {
            return end;
        }
        if (last.term() > end.term()) {
            return LogEnd.START;
        }
        LogEnd known = found;
        if (known.term() != last.term() || known.nextIndex() <= last.index()) {
            try {
                known = endOfTerm.apply(last.term()).orElse(LogEnd.START);
            } catch (OffsetOutOfRangeException | LogUnavailableException _) {
                return LogEnd.START; // the next entry that is stored or applied brings a search
            }
            found = known;
        }
        return known;
    }
}
