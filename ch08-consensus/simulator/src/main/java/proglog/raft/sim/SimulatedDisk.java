package proglog.raft.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import proglog.raft.EntryLog;
import proglog.raft.LogEntry;
import proglog.raft.Output;
import proglog.raft.PersistentState;
import proglog.raft.Snapshot;

/// A disk that forgets in a crash what was not synced. Not thread-safe.
final class SimulatedDisk {

    private long currentTerm;
    private String votedFor;
    private Snapshot snapshot;
    private final List<LogEntry> entries = new ArrayList<>();
    private long lastTerm; // given to the disk
    private String lastVote; // given to the disk
    private final Deque<Output> writes = new ArrayDeque<>(); // under way, the oldest first

    SimulatedDisk(PersistentState initial) {
        this.currentTerm = initial.currentTerm();
        this.votedFor = initial.votedFor();
        this.snapshot = initial.snapshot();
        this.lastTerm = currentTerm;
        this.lastVote = votedFor;
    }

    PersistentState read() {
        // As from a file, the name is equal to the one that was stored, and another object.
        String vote = new String(votedFor.getBytes(UTF_8), UTF_8);
        return new PersistentState(currentTerm, vote, snapshot, List.copyOf(entries));
    }

    long lastIndex() {
        return snapshot.lastIncludedIndex() + entries.size();
    }

    Snapshot snapshot() {
        return snapshot;
    }

    long term() {
        return currentTerm;
    }

    /// Whether a server that starts from this disk gives no other vote in `term`.
    boolean hasVote(long term, String candidate) {
        return currentTerm > term || (currentTerm == term && votedFor.equals(candidate));
    }

    /// Whether the disk has the entry at `index` that `log` has.
    boolean agrees(EntryLog log, long index) {
        long first = snapshot.lastIncludedIndex() + 1;
        if (index < first || index < log.snapshot().lastIncludedIndex()) {
            return index <= lastIndex();
        }
        return index <= Math.min(lastIndex(), log.lastIndex())
                && entries.get((int) (index - first)).term() == log.termAt(index);
    }

    /// Begins to store what a server has to store next.
    void write(Output output) {
        writes.add(output);
        lastTerm = output.currentTerm();
        lastVote = output.votedFor();
    }

    boolean isIdle() {
        return writes.isEmpty();
    }

    /// How many writes are under way.
    int writes() {
        return writes.size();
    }

    /// Whether `output` holds nothing that the disk has not been given yet.
    boolean wasGiven(Output output) {
        return output.currentTerm() == lastTerm
                && output.votedFor().equals(lastVote)
                && output.snapshot().isEmpty()
                && output.entries().isEmpty();
    }

    /// Completes the oldest write.
    Output sync() {
        Output output = writes.remove();
        store(output, Integer.MAX_VALUE);
        return output;
    }

    /// Stores a snapshot that the server took itself.
    void compact(Snapshot newer) {
        entries.removeIf(entry -> entry.index() <= newer.lastIncludedIndex());
        snapshot = newer;
    }

    /// Loses the writes under way, all but the first `survivors`: a term with its vote, a snapshot
    /// and an entry are one each.
    void crash(int survivors) {
        int left = survivors;
        while (left > 0 && !writes.isEmpty()) {
            left = store(writes.remove(), left);
        }
        writes.clear();
        lastTerm = currentTerm;
        lastVote = votedFor;
    }

    private int store(Output output, int most) {
        int left = most - 1;
        currentTerm = output.currentTerm();
        votedFor = output.votedFor();
        if (output.snapshot().isPresent() && left > 0) {
            left--;
            snapshot = output.snapshot().get();
            entries.clear();
        }
        for (LogEntry entry : output.entries()) {
            if (left > 0 && entry.index() > snapshot.lastIncludedIndex()) {
                left--;
                int place = (int) (entry.index() - snapshot.lastIncludedIndex() - 1);
                entries.subList(place, entries.size()).clear();
                entries.add(entry);
            }
        }
        return left;
    }
}
