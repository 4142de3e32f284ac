package proglog.consensus.jraft;

import java.util.Optional;
import java.util.function.LongFunction;

/// How far the entries on the disk are those that Raft commits. For many threads; one applies.
///
/// JRaft replaces entries in memory first, and applies the new ones while the disk still has the
/// old: for as long as a truncation takes, or waits for room. So an index alone says nothing.
///
/// All entries of a term come from one leader. If the disk has an entry of the last applied entry's
/// term, then the disk up to there and the applied entries are both beginnings of that leader's
/// log, and are equal as far as both reach (the Log Matching Property, section 5.3 of Raft's
/// paper).
final class CommittedPrefix {

    private record Applied(long index, long term) {}

    private final LongFunction<Optional<LogEnd>> endOfTerm;
    private volatile Applied applied = new Applied(0, 0); // written by the thread that applies
    private volatile LogEnd found = LogEnd.START; // by the last search; any thread may replace it

    /// @param endOfTerm finds the end of the disk's entries of a term, if it has any
    CommittedPrefix(LongFunction<Optional<LogEnd>> endOfTerm) {
        this.endOfTerm = endOfTerm;
    }

    /// Notes a committed entry, before the state machine learns of it.
    void applies(long index, long term) {
        applied = new Applied(index, term);
    }

    /// The index of the entry that is being applied, or was last.
    long appliedIndex() {
        return applied.index();
    }

    /// The end of the entries that are committed as far as they are applied, on a disk that ends at
    /// `end`. It is that of an empty log while the disk is of other terms than the applied entry.
    LogEnd of(LogEnd end) {
        Applied last = applied;
        if (last.index() == 0 || last.term() == end.term()) {
            return end;
        }
        if (last.term() > end.term()) {
            return LogEnd.START;
        }
        LogEnd known = found;
        if (known.term() != last.term() || known.nextIndex() <= last.index()) {
            known = endOfTerm.apply(last.term()).orElse(LogEnd.START);
            found = known;
        }
        return known;
    }
}
