package proglog.raft.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import proglog.raft.EntryLog;
import proglog.raft.LogEntry;
import proglog.raft.RaftCore;
import proglog.raft.RaftRole;

/// The first four properties of figure 3, checked after each step of a server; [AppliedEntries] has
/// the fifth. Not thread-safe.
///
/// Only what a step has changed is looked at, so that a check takes no longer when logs grow.
final class SafetyProperties {

    private record Leadership(long term, long lastIndex) {}

    private record Place(long index, long term) {}

    private record Logged(LogEntry entry, long prevTerm) {}

    private record Committed(LogEntry entry, long inTerm) {}

    private final Map<Long, String> leaders = new HashMap<>(); // by term
    private final Map<String, Leadership> leading = new HashMap<>(); // by server that leads
    private final Map<Place, Logged> logged = new HashMap<>();
    private final List<Committed> committed = new ArrayList<>(); // in the order of their indexes
    private final long firstIndex;

    SafetyProperties(long firstIndex) {
        this.firstIndex = firstIndex;
    }

    /// A server has stopped, with `storedTerm` on its disk. If it is the only voter, it may have
    /// written entries for a later term, which it never led for others to see.
    void forget(String server, long storedTerm) {
        leading.remove(server);
        logged.keySet().removeIf(at -> at.term() > storedTerm && !leaders.containsKey(at.term()));
    }

    /// @param changed the entries of the server's log that it did not have before this step
    void check(RaftCore raft, List<LogEntry> changed) {
        checkLogMatching(raft, changed);
        if (raft.role() == RaftRole.LEADER) {
            checkLeader(raft, changed);
        } else {
            leading.remove(raft.id());
        }
        while (firstIndex + committed.size() <= raft.commitIndex()) {
            LogEntry entry = raft.log().get(firstIndex + committed.size());
            committed.add(new Committed(entry, raft.currentTerm()));
        }
    }

    // If an entry is always after the same one, all entries before it are always the same.
    private void checkLogMatching(RaftCore raft, List<LogEntry> changed) {
        for (LogEntry entry : changed) {
            long prevTerm = raft.log().termAt(entry.index() - 1);
            Logged here = new Logged(entry, prevTerm);
            Logged first = logged.putIfAbsent(new Place(entry.index(), entry.term()), here);
            if (first != null && !first.equals(here)) {
                throw new PropertyViolation(
                        RaftProperty.LOG_MATCHING,
                        Sentence.of(
                                "%s has %s at index %s after an entry of term %s; another log has"
                                        + " %s there, after one of term %s.",
                                raft.id(),
                                ServerView.describe(entry),
                                entry.index(),
                                prevTerm,
                                ServerView.describe(first.entry()),
                                first.prevTerm()));
            }
        }
    }

    private void checkLeader(RaftCore raft, List<LogEntry> changed) {
        long term = raft.currentTerm();
        Leadership now = new Leadership(term, raft.log().lastIndex());
        Leadership before = leading.put(raft.id(), now);
        if (before == null || before.term() != term) {
            checkElection(raft);
        } else if (now.lastIndex() < before.lastIndex()
                || (!changed.isEmpty() && changed.getFirst().index() <= before.lastIndex())) {
            throw new PropertyViolation(
                    RaftProperty.LEADER_APPEND_ONLY,
                    Sentence.of(
                            "%s leads term %s and changes entries that it had already.",
                            raft.id(), term));
        }
    }

    private void checkElection(RaftCore raft) {
        long term = raft.currentTerm();
        String other = leaders.putIfAbsent(term, raft.id());
        if (other != null) {
            throw new PropertyViolation(
                    RaftProperty.ELECTION_SAFETY,
                    Sentence.of(
                            "%s wins the election of term %s, which %s has won before.",
                            raft.id(), term, other));
        }
        int last = committed.size() - 1;
        while (last >= 0 && committed.get(last).inTerm() >= term) {
            last--;
        }
        if (last >= 0 && !has(raft.log(), committed.get(last).entry())) {
            LogEntry missing = committed.get(last).entry();
            throw new PropertyViolation(
                    RaftProperty.LEADER_COMPLETENESS,
                    Sentence.of(
                            "%s leads term %s without %s at index %s, which was committed in term"
                                    + " %s.",
                            raft.id(),
                            term,
                            ServerView.describe(missing),
                            missing.index(),
                            committed.get(last).inTerm()));
        }
    }

    private static boolean has(EntryLog log, LogEntry entry) {
        return entry.index() <= log.snapshot().lastIncludedIndex()
                || (entry.index() <= log.lastIndex() && log.get(entry.index()).equals(entry));
    }
}
