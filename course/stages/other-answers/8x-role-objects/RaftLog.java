package mylog.raft;

import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import proglog.raft.LogEntry;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;

/// The log in memory. Each entry is kept with the voters that hold at it.
final class RaftLog {

    private record Slot(LogEntry entry, VoterSet voters) {}

    private final TreeMap<Long, Slot> slots = new TreeMap<>();
    private Snapshot snapshot;

    RaftLog(Snapshot snapshot, List<LogEntry> entries) {
        this.snapshot = snapshot;
        entries.forEach(this::put);
    }

    Snapshot snapshot() {
        return snapshot;
    }

    long base() {
        return snapshot.lastIncludedIndex();
    }

    long last() {
        return base() + slots.size();
    }

    LogEntry get(long index) {
        return Objects.requireNonNull(slots.get(index)).entry();
    }

    long termAt(long index) {
        return index == base() ? snapshot.lastIncludedTerm() : get(index).term();
    }

    VoterSet votersAt(long index) {
        Slot slot = slots.get(index);
        return slot == null ? snapshot.voters() : slot.voters();
    }

    boolean has(long index, long term) {
        return index <= base() || (index <= last() && termAt(index) == term);
    }

    List<LogEntry> from(long index, int most) {
        return java.util.stream.LongStream.rangeClosed(index, Math.min(last(), index + most - 1))
                .mapToObj(this::get)
                .toList();
    }

    /// Makes `entry` the last one.
    void put(LogEntry entry) {
        long index = entry.index();
        slots.tailMap(index, true).clear();
        VoterSet voters = entry.content() instanceof VoterSet named ? named : votersAt(index - 1);
        slots.put(index, new Slot(entry, voters));
    }

    void rebase(Snapshot later) {
        if (has(later.lastIncludedIndex(), later.lastIncludedTerm())) {
            slots.headMap(later.lastIncludedIndex(), true).clear();
        } else {
            slots.clear();
        }
        snapshot = later;
        // A newcomer did not know the founders, which the snapshot may name.
        slots.values().stream().map(Slot::entry).toList().forEach(this::put);
    }
}
