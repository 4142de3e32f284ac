package proglog.raft.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import proglog.raft.AppendEntries;
import proglog.raft.EntryLog;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.RaftDriver;
import proglog.raft.RaftRole;

/// The rules of a [Referee] for sending, accepting and committing entries. Not thread-safe.
final class ReplicationRules {

    private final Milestone scope;
    private final Map<String, Long> acknowledged = new HashMap<>(); // in the current term
    private long committed; // the highest index that the server has reason to take for committed

    ReplicationRules(Milestone scope) {
        this.scope = scope;
    }

    /// @param hasWon whether the server has been elected in its current term
    void judge(Move move, boolean hasWon) {
        long term = move.raft.currentTerm();
        EntryLog log = move.raft.log();
        if (term != move.term) {
            acknowledged.clear();
        }
        move.received(AppendEntries.Reply.class)
                .filter(reply -> reply.term() == term && reply.success())
                .ifPresent(
                        reply -> acknowledged.merge(reply.from(), reply.matchIndex(), Math::max));
        move.received(AppendEntries.class).ifPresent(request -> checkAccepting(request, move));
        move.received(InstallSnapshot.class)
                .ifPresent(request -> committed = Math.max(committed, request.lastIncludedIndex()));
        committed = Math.max(committed, log.snapshot().lastIncludedIndex());
        long onMajority =
                hasWon
                        ? Math.max(
                                Math.min(move.lastIndex, onMajority(move.voters, move)),
                                onMajority(voters(log), move))
                        : 0;
        if (onMajority > committed
                && (log.termAt(onMajority) == term || !scope.includes(Milestone.OLD_ENTRIES))) {
            committed = onMajority;
        }
        checkCommit(move, hasWon, onMajority);
        move.sent(AppendEntries.class).forEach(request -> checkSending(request, move));
        if (scope.includes(Milestone.OLD_ENTRIES) && move.raft.role() == RaftRole.LEADER) {
            move.require(
                    log.lastTerm() == term,
                    "leads term %s without a no-op entry. Entries of earlier terms would stay"
                            + " uncommitted until a client comes.",
                    term);
        }
    }

    private static List<String> voters(EntryLog log) {
        return log.voters().servers();
    }

    private long onMajority(List<String> voters, Move move) {
        long last = move.raft.log().lastIndex();
        acknowledged.put(move.raft.id(), last);
        long[] sorted =
                voters.stream()
                        .mapToLong(one -> acknowledged.getOrDefault(one, 0L))
                        .sorted()
                        .toArray();
        return sorted.length == 0 ? 0 : Math.min(last, sorted[(sorted.length - 1) / 2]);
    }

    private void checkAccepting(AppendEntries request, Move move) {
        EntryLog log = move.raft.log();
        boolean isCurrent = request.term() >= move.term;
        boolean fits = isCurrent && move.hadPrevious;
        long last = request.prevLogIndex() + request.entries().size();
        move.require(
                move.has(move.lastIndex, move.lastTerm) || (isCurrent && move.hadConflict),
                "deletes entries that do not conflict with a request of the current leader. It may"
                        + " have acknowledged them, and a request can be late.");
        move.require(
                !fits
                        || request.prevLogIndex() >= move.snapshot.lastIncludedIndex()
                        || move.answer().orElse(true),
                "rejects entries after index %s, which its snapshot covers. That entry is"
                        + " committed, so it matches the leader's.",
                request.prevLogIndex());
        move.require(
                move.answer().orElse(fits) == fits,
                fits
                        ? "rejects the request, although it has the entry of term %s at index"
                                + " %s."
                        : "accepts, although it has no entry of term %s at index %s.",
                request.prevLogTerm(),
                request.prevLogIndex());
        if (!fits) {
            move.require(log.lastIndex() <= move.lastIndex, "appends entries that it rejects.");
            return;
        }
        long claimed =
                move.sent(AppendEntries.Reply.class).stream()
                        .mapToLong(AppendEntries.Reply::matchIndex)
                        .findFirst()
                        .orElse(last);
        // What is committed is the same in the leader's log, so a reply may name that instead.
        boolean namesCommitted = claimed > request.prevLogIndex() && claimed <= committed;
        for (LogEntry entry : request.entries()) {
            move.require(
                    namesCommitted || move.has(entry.index(), entry.term()),
                    "accepts, and has not written the entry of term %s at index %s.",
                    entry.term(),
                    entry.index());
        }
        for (AppendEntries.Reply reply : move.sent(AppendEntries.Reply.class)) {
            move.require(
                    reply.matchIndex() == last || (namesCommitted && reply.matchIndex() == claimed),
                    "replies with matchIndex %s, and the request proves a match up to index %s.",
                    reply.matchIndex(),
                    last);
        }
        if (request.entries().stream().allMatch(entry -> move.has(entry.index(), entry.term()))) {
            committed = Math.max(committed, Math.min(request.leaderCommit(), last));
        }
    }

    private void checkCommit(Move move, boolean hasWon, long onMajority) {
        long index =
                move.activity().map(RaftDriver.Activity::applied).orElse(move.raft.commitIndex());
        if (index <= committed) {
            return;
        }
        move.require(
                hasWon,
                "commits index %s, and may commit up to index %s: neither beyond leaderCommit, nor"
                        + " beyond the last entry of a request that it has accepted.",
                index,
                committed);
        move.require(
                index <= onMajority,
                "commits index %s, which no majority has acknowledged in term %s.",
                index,
                move.raft.currentTerm());
        move.require(
                false,
                "commits index %s by counting the replicas of an entry of an earlier term. A"
                        + " later leader can still overwrite it, as in figure 8.",
                index);
    }

    private void checkSending(AppendEntries request, Move move) {
        EntryLog log = move.raft.log();
        long index = request.prevLogIndex();
        boolean isOwn = move.has(index, request.prevLogTerm());
        for (LogEntry entry : request.entries()) {
            index++;
            isOwn =
                    isOwn
                            && index <= log.lastIndex()
                            && (index <= log.snapshot().lastIncludedIndex()
                                    || log.get(index).equals(entry));
        }
        move.require(
                isOwn,
                "sends %s entries after index %s of term %s, which is not what its written log"
                        + " has.",
                request.entries().size(),
                request.prevLogIndex(),
                request.prevLogTerm());
        move.require(
                request.leaderCommit() <= committed,
                "sends leaderCommit %s, and knows only of index %s that it is committed.",
                request.leaderCommit(),
                committed);
        int most = move.activity().map(RaftDriver.Activity::maxEntries).orElse(Integer.MAX_VALUE);
        move.require(
                request.entries().size() <= most,
                "sends %s entries in one message, and maxEntries is %s.",
                request.entries().size(),
                most);
    }
}
