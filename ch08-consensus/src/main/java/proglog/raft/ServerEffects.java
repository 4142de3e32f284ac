package proglog.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.function.UnaryOperator;

/// Turns what a [RaftServer] does into an [Output], and concludes from it what the server is. Not
/// thread-safe.
///
/// The server's writes return at once, and the disk takes its time. So what the server sends or
/// applies after a write waits here until the disk has that write.
final class ServerEffects implements RaftServer.Host {

    private final String id;
    private EntryLog log;
    private long term;
    private String votedFor;
    private long storedTerm; // is on the disk
    private long candidateTerm = -1; // the last one in which the server has asked for votes
    private long leaderTerm = -1; // the last one in which it has acted as a leader
    private boolean isCopying; // the entries that it writes now are a leader's
    private long count; // of all effects
    private long writes;
    private long storedWrites;
    private long applied; // by the server
    private long commitIndex; // of that, what waits for no write

    // These wait for an output. A snapshot may have taken the entries out of the log by then.
    private Optional<Snapshot> installed = Optional.empty();
    private final List<LogEntry> unsaved = new ArrayList<>();
    private final Queue<LogEntry> unapplied = new ArrayDeque<>();
    private final List<OutgoingMessage> messages = new ArrayList<>();
    private final List<OutgoingMessage> messagesOnceStored = new ArrayList<>();
    private long countAtOutput;

    ServerEffects(String id, PersistentState stored) {
        this.id = id;
        this.log = new EntryLog(stored.snapshot(), stored.entries());
        this.term = stored.currentTerm();
        this.storedTerm = term;
        this.votedFor = stored.votedFor();
        this.applied = snapshotIndex();
        this.commitIndex = applied;
    }

    @Override
    public void send(String to, Message message) {
        require(!to.equals(id), "`%s` sends a message to itself; count it without one", id);
        require(
                message.from().equals(id),
                "`%s` sends a message that names `%s` as its sender",
                id,
                message.from());
        count++;
        Message sent = message;
        if (message instanceof AppendEntries request) {
            actsAsLeader(request.term());
            sent = withOwnList(request);
        } else if (message instanceof InstallSnapshot) {
            actsAsLeader(message.term());
        } else if (message instanceof RequestVote) {
            candidateTerm = message.term();
        }
        (isWriting() ? messagesOnceStored : messages).add(new OutgoingMessage(to, sent));
    }

    // A leader that puts a wrong term into a request still leads its own.
    private void actsAsLeader(long ofTerm) {
        if (leaderTerm != term) {
            leaderTerm = ofTerm;
        }
    }

    // The server may have passed a view of its log, which changes while the message waits.
    private static AppendEntries withOwnList(AppendEntries request) {
        return new AppendEntries(
                request.term(),
                request.leaderId(),
                request.prevLogIndex(),
                request.prevLogTerm(),
                List.copyOf(request.entries()),
                request.leaderCommit(),
                request.call());
    }

    @Override
    public void writeTerm(long newTerm, String vote) {
        require(vote != null, "the vote is null; write \"\" for none");
        if (newTerm != term || !vote.equals(votedFor)) {
            term = newTerm;
            votedFor = vote;
            candidateTerm = vote.equals(id) ? term : candidateTerm;
            written();
        }
    }

    @Override
    public void writeEntries(List<LogEntry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            LogEntry entry = entries.get(i);
            require(
                    entry.index() >= 1
                            && entry.index() <= log.lastIndex() + 1
                            && entry.index() == entries.getFirst().index() + i,
                    "index %s is written out of order: the first index is 1, there are no gaps, and"
                            + " the written log ends at index %s",
                    entry.index(),
                    log.lastIndex());
            require(
                    entry.index() > snapshotIndex(),
                    "index %s is written, and the snapshot has replaced the log up to index %s",
                    entry.index(),
                    snapshotIndex());
            boolean cutsOff = i == entries.size() - 1 && entry.index() < log.lastIndex();
            if (cutsOff || !has(entry)) {
                log.deleteFrom(entry.index());
                log.append(entry);
                while (!unsaved.isEmpty() && unsaved.getLast().index() >= entry.index()) {
                    unsaved.removeLast();
                }
                unsaved.add(entry);
                leaderTerm = isCopying ? leaderTerm : entry.term();
                written();
            }
        }
    }

    @Override
    public void writeSnapshot(Snapshot snapshot) {
        long index = snapshot.lastIncludedIndex();
        require(
                index >= snapshotIndex(),
                "a snapshot up to index %s is written over one up to index %s, so the entries"
                        + " between them are lost. A snapshot can arrive late",
                index,
                snapshotIndex());
        if (log.contains(index, snapshot.lastIncludedTerm())) {
            discardUpTo(snapshot);
            return;
        }
        require(
                index > applied,
                "the snapshot ends at index %s with term %s, and the entry that was applied there"
                        + " has another term",
                index,
                snapshot.lastIncludedTerm());
        log = new EntryLog(snapshot, List.of());
        installed = Optional.of(snapshot);
        unsaved.clear();
        unapplied.clear();
        applied = index;
        written();
    }

    // An output's snapshot would delete the later entries too, which may be acknowledged. So the
    // disk keeps what it has until the node takes a snapshot, and the entries give the same state.
    private void discardUpTo(Snapshot snapshot) {
        long index = snapshot.lastIncludedIndex();
        if (index == snapshotIndex()) {
            return;
        }
        require(
                snapshot.voters().equals(log.votersAt(index)),
                "the snapshot names the voters {%s}, and at its last index, %s, the voters are"
                        + " {%s}. A later change may still be deleted",
                snapshot.voters(),
                index,
                log.votersAt(index));
        while (applied < index) {
            apply(log.get(applied + 1));
        }
        log = new EntryLog(snapshot, log.from(index + 1, Integer.MAX_VALUE));
        count++;
    }

    private long snapshotIndex() {
        return log.snapshot().lastIncludedIndex();
    }

    @Override
    public void apply(LogEntry entry) {
        require(
                entry.index() == applied + 1,
                "index %s is applied, and the next is %s: after each start, apply every entry once,"
                        + " %s",
                entry.index(),
                applied + 1,
                snapshotIndex() == 0 ? "from index 1 on" : "unless a snapshot covers it");
        require(has(entry), "index %s is applied before it is written", entry.index());
        count++;
        applied++;
        unapplied.add(entry);
        commitIndex = isWriting() ? commitIndex : applied;
    }

    private boolean has(LogEntry entry) {
        return entry.index() <= log.lastIndex() && log.get(entry.index()).equals(entry);
    }

    private void written() {
        count++;
        writes++;
    }

    private boolean isWriting() {
        return writes > storedWrites;
    }

    @SuppressWarnings("AnnotateFormatMethod") // this package depends on no library
    private static void require(boolean holds, String otherwise, Object... arguments) {
        if (!holds) {
            throw new IllegalArgumentException(String.format(Locale.ROOT, otherwise, arguments));
        }
    }

    /// Gives `server` a message.
    void deliver(Message message, RaftServer server) {
        isCopying = message instanceof AppendEntries || message instanceof InstallSnapshot;
        server.receive(message);
        isCopying = false;
    }

    /// @param carrier makes the messages that leave the node out of those that the server has sent
    Output output(List<ReadIndex.Reply> reads, UnaryOperator<List<OutgoingMessage>> carrier) {
        if (isWriting() && count > countAtOutput) {
            // As in Raft, the server's own disk answers like a follower.
            Message receipt = new AppendEntries.Reply(term, id, true, applied, writes);
            messagesOnceStored.add(new OutgoingMessage(id, receipt));
        }
        countAtOutput = count;
        List<LogEntry> committed = new ArrayList<>();
        while (!unapplied.isEmpty() && unapplied.element().index() <= commitIndex) {
            committed.add(unapplied.remove());
        }
        Optional<Snapshot> snapshot = installed;
        installed = Optional.empty();
        return new Output(
                term,
                votedFor,
                snapshot,
                take(unsaved),
                carrier.apply(take(messages)),
                committed,
                reads,
                take(messagesOnceStored));
    }

    /// Returns the elements of `list`, and empties it.
    static <T> List<T> take(List<T> list) {
        List<T> taken = List.copyOf(list);
        list.clear();
        return taken;
    }

    void stored(Output output) {
        for (OutgoingMessage waiting : output.messagesOnceStored()) {
            if (waiting.to().equals(id) && waiting.message() instanceof AppendEntries.Reply own) {
                storedTerm = own.term();
                storedWrites = own.call();
                commitIndex = Math.max(commitIndex, own.matchIndex());
            } else {
                messages.add(waiting);
            }
        }
    }

    // The only voter wins before its term is stored, and may win that term again after a crash.
    RaftRole role() {
        if (leaderTerm == term && storedTerm == term) {
            return RaftRole.LEADER;
        }
        return candidateTerm == term ? RaftRole.CANDIDATE : RaftRole.FOLLOWER;
    }

    EntryLog log() {
        return log;
    }

    long term() {
        return term;
    }

    String votedFor() {
        return votedFor;
    }

    long count() {
        return count;
    }

    long applied() {
        return applied;
    }

    long commitIndex() {
        return commitIndex;
    }
}
