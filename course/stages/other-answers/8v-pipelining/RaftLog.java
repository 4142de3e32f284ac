package mylog.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import proglog.Bytes;
import proglog.raft.LogEntry;
import proglog.raft.RaftServer;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;

/// A snapshot, and the entries after it. Each change is written before its method returns. Not
/// thread-safe.
final class RaftLog {

    private final List<LogEntry> entries;
    private final RaftServer.Host host;
    private Snapshot snapshot;
    private VoterSet voters; // the latest ones

    RaftLog(Snapshot snapshot, List<LogEntry> written, RaftServer.Host host) {
        this.entries = new ArrayList<>(written);
        this.host = host;
        this.snapshot = snapshot;
        this.voters = votersAt(lastIndex());
    }

    Snapshot snapshot() {
        return snapshot;
    }

    long snapshotIndex() {
        return snapshot.lastIncludedIndex();
    }

    long lastIndex() {
        return snapshotIndex() + entries.size();
    }

    long lastTerm() {
        return termAt(lastIndex());
    }

    /// How many of the entries in memory have an index up to this one.
    private int countUpTo(long index) {
        return (int) (index - snapshotIndex());
    }

    LogEntry get(long index) {
        return entries.get(countUpTo(index) - 1);
    }

    long termAt(long index) {
        return index == snapshotIndex() ? snapshot.lastIncludedTerm() : get(index).term();
    }

    /// What the snapshot covers is committed, so the current leader has the same entries there.
    boolean has(long index, long term) {
        return index < snapshotIndex() || (index <= lastIndex() && termAt(index) == term);
    }

    /// Whether a log that ends like this is at least as up-to-date as this one.
    boolean isNoNewerThan(long index, long term) {
        return term == lastTerm() ? index >= lastIndex() : term > lastTerm();
    }

    List<LogEntry> after(long index, int most) {
        long last = Math.min(lastIndex(), index + most);
        return List.copyOf(entries.subList(countUpTo(index), countUpTo(last)));
    }

    void append(long term, LogEntry.Content content) {
        merge(List.of(new LogEntry(lastIndex() + 1, term, content)));
    }

    /// Takes a leader's entries. Only a conflict deletes anything, since the request may be late.
    void merge(List<LogEntry> received) {
        List<LogEntry> missing =
                received.stream().dropWhile(entry -> has(entry.index(), entry.term())).toList();
        if (missing.isEmpty()) {
            return;
        }
        List<LogEntry> conflicting =
                entries.subList(countUpTo(missing.getFirst().index() - 1), entries.size());
        boolean losesVoters = latestVoters(conflicting).isPresent();
        conflicting.clear();
        entries.addAll(missing);
        host.writeEntries(missing);
        voters = losesVoters ? votersAt(lastIndex()) : latestVoters(missing).orElse(voters);
    }

    /// Replaces the entries up to `index` by the `state` that they have led to.
    void compact(long index, Bytes state) {
        install(new Snapshot(index, termAt(index), votersAt(index), state));
    }

    /// Takes a later snapshot. Entries that continue it stay, since they may be acknowledged.
    void install(Snapshot later) {
        long index = later.lastIncludedIndex();
        boolean isPrefix = has(index, later.lastIncludedTerm());
        entries.subList(0, isPrefix ? countUpTo(index) : entries.size()).clear();
        snapshot = later;
        host.writeSnapshot(later);
        voters = votersAt(lastIndex());
    }

    /// The voters that the log names last, committed or not.
    List<String> voters() {
        return voters.servers();
    }

    private VoterSet votersAt(long index) {
        return latestVoters(entries.subList(0, countUpTo(index))).orElse(snapshot.voters());
    }

    private static Optional<VoterSet> latestVoters(List<LogEntry> some) {
        for (LogEntry entry : some.reversed()) {
            if (entry.content() instanceof VoterSet named) {
                return Optional.of(named);
            }
        }
        return Optional.empty();
    }
}
