package mylog.raft;

import java.util.ArrayList;
import java.util.List;
import proglog.raft.LogEntry;
import proglog.raft.RaftServer;

/// The entries from index 1 on. Each change is written before its method returns. Not thread-safe.
final class RaftLog {

    private final List<LogEntry> entries;
    private final RaftServer.Host host;

    RaftLog(List<LogEntry> written, RaftServer.Host host) {
        this.entries = new ArrayList<>(written);
        this.host = host;
    }

    long lastIndex() {
        return entries.size();
    }

    long lastTerm() {
        return termAt(lastIndex());
    }

    LogEntry get(long index) {
        return entries.get((int) index - 1);
    }

    long termAt(long index) {
        return index == 0 ? 0 : get(index).term();
    }

    boolean has(long index, long term) {
        return index <= lastIndex() && termAt(index) == term;
    }

    /// Whether a log that ends like this is at least as up-to-date as this one.
    boolean isNoNewerThan(long index, long term) {
        return term == lastTerm() ? index >= lastIndex() : term > lastTerm();
    }

    List<LogEntry> after(long index, int most) {
        return List.copyOf(entries.subList((int) index, (int) Math.min(lastIndex(), index + most)));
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
                entries.subList((int) missing.getFirst().index() - 1, entries.size());
        conflicting.clear();
        entries.addAll(missing);
        host.writeEntries(missing);
    }
}
