package proglog.raft;

import java.util.ArrayList;
import java.util.List;

/// The paper's log[]: the entries after the last snapshot, in memory. Not thread-safe.
///
/// ```text
///   snapshot                     entries
///   | ...  lastIncludedIndex |  lastIncludedIndex + 1  ...  lastIndex |
///                                      ^ unsaved: what #takeUnsaved returns next
/// ```
public final class EntryLog {

    private Snapshot snapshot;
    private final List<LogEntry> entries;
    private long unsaved; // index of the first entry that was not handed out to be stored
    private long votersIndex; // index of the entry that holds the latest configuration, or 0
    private VoterSet voters;

    EntryLog(Snapshot snapshot, List<LogEntry> entries) {
        this.snapshot = snapshot;
        this.entries = new ArrayList<>(entries);
        this.unsaved = lastIndex() + 1;
        this.voters = snapshot.voters();
        findVoters();
    }

    public long lastIndex() {
        return snapshot.lastIncludedIndex() + entries.size();
    }

    public long lastTerm() {
        return termAt(lastIndex());
    }

    /// The snapshot that replaces the compacted entries.
    public Snapshot snapshot() {
        return snapshot;
    }

    /// The latest cluster configuration in the log.
    public VoterSet voters() {
        return voters;
    }

    /// The cluster configuration as it was at `index`.
    VoterSet votersAt(long index) {
        VoterSet latest = snapshot.voters();
        for (LogEntry entry : entries) {
            if (entry.index() <= index && entry.content() instanceof VoterSet later) {
                latest = later;
            }
        }
        return latest;
    }

    /// The entry at `index`, which must follow the snapshot.
    public LogEntry get(long index) {
        return entries.get((int) (index - snapshot.lastIncludedIndex() - 1));
    }

    /// The term of the entry at `index`, which must not be older than the snapshot's last one.
    public long termAt(long index) {
        return index == snapshot.lastIncludedIndex()
                ? snapshot.lastIncludedTerm()
                : get(index).term();
    }

    /// Whether the log contains an entry at `index` with this `term`.
    ///
    /// What a snapshot holds is committed, so every leader has the same entries there.
    boolean contains(long index, long term) {
        return index < snapshot.lastIncludedIndex()
                || (index <= lastIndex() && termAt(index) == term);
    }

    /// Whether a log that ends like this is at least as up-to-date as this one: the later last term
    /// wins, and with equal terms the longer log (§5.4.1).
    boolean isUpToDate(long lastLogIndex, long lastLogTerm) {
        return lastLogTerm == lastTerm() ? lastLogIndex >= lastIndex() : lastLogTerm > lastTerm();
    }

    /// The last index at which a log can match this one, given that it does not match at `index`.
    /// The whole term of the conflicting entry is skipped (§5.3, end).
    long lastPossibleMatch(long index) {
        if (index > lastIndex()) {
            return lastIndex();
        }
        long match = index - 1;
        while (match > snapshot.lastIncludedIndex() && termAt(match) == termAt(index)) {
            match--;
        }
        return match;
    }

    /// The entries from `index` on, as many as fit into `maxBytes`, but at least one if there is
    /// one.
    List<LogEntry> from(long index, int maxBytes) {
        int first = (int) (index - snapshot.lastIncludedIndex() - 1);
        int next = first;
        long bytes = 0;
        while (next < entries.size()) {
            bytes += entries.get(next).length();
            if (bytes > maxBytes && next > first) {
                break;
            }
            next++;
        }
        return List.copyOf(entries.subList(first, next));
    }

    void append(LogEntry entry) {
        entries.add(entry);
        if (entry.content() instanceof VoterSet latest) {
            voters = latest;
            votersIndex = entry.index();
        }
    }

    /// Deletes the entry at `index`, if there is one, and all that follow it.
    void deleteFrom(long index) {
        if (index <= lastIndex()) {
            entries.subList((int) (index - snapshot.lastIncludedIndex() - 1), entries.size())
                    .clear();
            unsaved = Math.min(unsaved, index);
            if (votersIndex >= index) {
                findVoters();
            }
        }
    }

    /// Drops the entries that `newer` covers.
    void compact(Snapshot newer) {
        entries.subList(0, (int) (newer.lastIncludedIndex() - snapshot.lastIncludedIndex()))
                .clear();
        snapshot = newer;
        unsaved = Math.max(unsaved, newer.lastIncludedIndex() + 1);
    }

    /// Replaces the whole log.
    void reset(Snapshot newer) {
        entries.clear();
        snapshot = newer;
        unsaved = lastIndex() + 1;
        findVoters();
    }

    /// Whether the latest cluster configuration is among the entries up to `index`.
    boolean hasVotersWithin(long index) {
        return votersIndex <= index;
    }

    /// The entries that were appended or replaced since the last call.
    List<LogEntry> takeUnsaved() {
        List<LogEntry> taken = unsaved > lastIndex() ? List.of() : from(unsaved, Integer.MAX_VALUE);
        unsaved = lastIndex() + 1;
        return taken;
    }

    private void findVoters() {
        voters = votersAt(lastIndex());
        votersIndex =
                entries.stream()
                        .filter(entry -> entry.content() instanceof VoterSet)
                        .mapToLong(LogEntry::index)
                        .max()
                        .orElse(0);
    }
}
