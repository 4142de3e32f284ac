package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import proglog.raft.AppendEntries;
import proglog.raft.EntryLog;
import proglog.raft.InstallSnapshot;
import proglog.raft.Message;
import proglog.raft.OutgoingMessage;
import proglog.raft.RaftCore;
import proglog.raft.RaftDriver;
import proglog.raft.RaftRole;
import proglog.raft.RequestVote;
import proglog.raft.Snapshot;

/// One step of a server, as a [Referee] sees it: how the server stood before, what went in, what
/// came out, and the first rule that this broke. Not thread-safe.
final class Move {

    final RaftCore raft;
    final Optional<Message> received;
    final long term;
    final String votedFor;
    final RaftRole role;
    final List<String> voters;
    final Snapshot snapshot;
    final long lastIndex;
    final long lastTerm;
    final long commitIndex;
    final long applied; // some of that may wait for the disk
    final boolean hadPrevious; // the entry before those of a received AppendEntries
    final boolean hadConflict; // with that entry, or with one of the received ones
    final List<OutgoingMessage> sent = new ArrayList<>(); // some may still wait for the disk
    long compactedUpTo; // what the host has asked for in this step, or 0
    private Optional<String> breach = Optional.empty();

    /// Notes how `raft` stands before `step`.
    Move(RaftCore raft, ClusterStep step) {
        EntryLog log = raft.log();
        this.raft = raft;
        this.received =
                step instanceof ClusterStep.Deliver deliver
                        ? Optional.of(deliver.message())
                        : Optional.empty();
        this.term = raft.currentTerm();
        this.votedFor = raft.votedFor();
        this.role = raft.role();
        this.voters = log.voters().servers();
        this.snapshot = log.snapshot();
        this.lastIndex = log.lastIndex();
        this.lastTerm = log.lastTerm();
        this.commitIndex = raft.commitIndex();
        this.applied = activity().map(RaftDriver.Activity::applied).orElse(commitIndex);
        Optional<AppendEntries> entries = received(AppendEntries.class);
        this.hadPrevious = entries.filter(m -> has(m.prevLogIndex(), m.prevLogTerm())).isPresent();
        this.hadConflict = entries.filter(this::conflicts).isPresent();
    }

    private boolean conflicts(AppendEntries request) {
        return (!hadPrevious && request.prevLogIndex() <= lastIndex)
                || request.entries().stream()
                        .anyMatch(one -> one.index() <= lastIndex && !has(one.index(), one.term()));
    }

    /// Whether the log has such an entry now. What a snapshot holds is the same in all logs.
    boolean has(long index, long ofTerm) {
        EntryLog log = raft.log();
        return (index >= 0 && index < log.snapshot().lastIncludedIndex())
                || (index >= 0 && index <= log.lastIndex() && log.termAt(index) == ofTerm);
    }

    /// Whether `message` is one that only a leader sends, and that counts as its heartbeat.
    static boolean isOfLeader(Message message) {
        return message instanceof AppendEntries || message instanceof InstallSnapshot;
    }

    <T extends Message> Optional<T> received(Class<T> type) {
        return received.filter(type::isInstance).map(type::cast);
    }

    <T extends Message> List<T> sent(Class<T> type) {
        List<T> some = new ArrayList<>();
        for (OutgoingMessage message : sent) {
            if (type.isInstance(message.message())) {
                some.add(type.cast(message.message()));
            }
        }
        return some;
    }

    /// Whether the server has granted the vote, or accepted the entries, that it was asked for.
    /// Empty if it has not responded.
    Optional<Boolean> answer() {
        for (OutgoingMessage one : sent) {
            if (received.filter(request -> request.from().equals(one.to())).isPresent()) {
                if (one.message() instanceof RequestVote.Reply reply) {
                    return Optional.of(reply.voteGranted());
                } else if (one.message() instanceof AppendEntries.Reply reply) {
                    return Optional.of(reply.success());
                }
            }
        }
        return Optional.empty();
    }

    /// What only a Raft from an empty class shows.
    Optional<RaftDriver.Activity> activity() {
        return raft instanceof RaftDriver driver
                ? Optional.of(driver.activity())
                : Optional.empty();
    }

    /// Notes a breach unless the rule `holds`. The sentence is given without its subject, which is
    /// the server.
    void require(boolean holds, String otherwise, Object... arguments) {
        if (!holds && breach.isEmpty()) {
            breach = Optional.of(Sentence.of("%s ", raft.id()) + Sentence.of(otherwise, arguments));
        }
    }

    Optional<String> breach() {
        return breach;
    }
}
