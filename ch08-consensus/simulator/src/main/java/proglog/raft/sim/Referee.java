package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.Message;
import proglog.raft.OutgoingMessage;
import proglog.raft.Output;
import proglog.raft.PreVote;
import proglog.raft.RequestVote;

/// Holds one server to the rules of figure 2, from its start to its crash. It judges by what goes
/// in and out, so it fits any design. Not thread-safe.
///
/// A broken property is a symptom, which may show hundreds of steps later. A broken rule is the
/// mistake itself. This class has the rules about terms and the disk.
final class Referee {

    static final String NO_PRE_VOTE =
            "The lesson rules out pre-vote: a candidate writes its new term and its vote, and then"
                    + " asks.";

    private final Milestone scope;
    private final SimulatedDisk disk;
    private final ElectionRules elections;
    private final ReplicationRules replication;
    private final SnapshotRules snapshots = new SnapshotRules();
    private final SendingRules sending = new SendingRules();
    private final ApplyRule applying = new ApplyRule();
    private final TimerRules timers = new TimerRules();
    private final List<OutgoingMessage> released = new ArrayList<>(); // were sent in earlier steps

    Referee(Milestone scope, SimulatedDisk disk) {
        this.scope = scope;
        this.disk = disk;
        this.elections = new ElectionRules(scope);
        this.replication = new ReplicationRules(scope);
    }

    /// The server asks for `output`, which the disk has not been given yet.
    void see(Output output, Move move) {
        for (OutgoingMessage message : output.messages()) {
            if (!released.remove(message)) {
                move.sent.add(message);
            }
            if (scope.includes(Milestone.CRASHES) || isAboutAWrittenVote(message, move)) {
                checkPromise(message, move);
            }
        }
        for (OutgoingMessage message : output.messagesOnceStored()) {
            if (!message.to().equals(move.raft.id())) {
                move.sent.add(message);
            }
        }
    }

    // A vote that is not written at all breaks a rule with better words.
    private static boolean isAboutAWrittenVote(OutgoingMessage sent, Move move) {
        return sent.message().term() == move.raft.currentTerm()
                && switch (sent.message()) {
                    case RequestVote request -> move.raft.votedFor().equals(request.from());
                    case RequestVote.Reply _ -> move.raft.votedFor().equals(sent.to());
                    default -> false;
                };
    }

    /// The disk has `output`, so the messages that waited for it are in the next one.
    void stored(Output output, String server) {
        output.messagesOnceStored().stream()
                .filter(message -> !message.to().equals(server))
                .forEach(released::add);
    }

    private void checkPromise(OutgoingMessage leaving, Move move) {
        long term = leaving.message().term();
        switch (leaving.message()) {
            case RequestVote request ->
                    move.require(
                            disk.hasVote(term, request.from()),
                            "asks for votes before its disk has term %s and its own vote. After a"
                                    + " crash it could vote a second time in that term.",
                            term);
            case RequestVote.Reply reply when reply.voteGranted() ->
                    move.require(
                            disk.hasVote(term, leaving.to()),
                            "says yes before its disk has that vote. After a crash it could vote a"
                                    + " second time in term %s.",
                            term);
            case AppendEntries.Reply reply when reply.success() ->
                    move.require(
                            isStored(reply, move),
                            "acknowledges index %s in term %s before its disk has both. The"
                                    + " leader counts a replica that a crash would lose.",
                            reply.matchIndex(),
                            term);
            default -> {}
        }
    }

    // In a later term, the log may have changed again since the reply was made.
    private boolean isStored(AppendEntries.Reply reply, Move move) {
        return disk.term() >= reply.term()
                && (move.raft.currentTerm() > reply.term()
                        || disk.agrees(move.raft.log(), reply.matchIndex()));
    }

    /// Notes in `move` the first rule that it has broken.
    void judge(Move move) {
        if (move.activity().isEmpty() && move.raft.currentTerm() > move.term) {
            // Raft is told the time first, so it may send a heartbeat just before it is deposed.
            move.sent.removeIf(sent ->
                    sent.message() instanceof AppendEntries request && request.term() == move.term);
        }
        checkTerm(move);
        move.received.ifPresent(message -> checkAnswer(message, move));
        elections.judge(move);
        move.activity().ifPresent(seen -> snapshots.judge(move, seen, elections.hasWon()));
        replication.judge(move, elections.hasWon());
        move.activity().ifPresent(activity -> timers.judge(move, activity, elections.hasWon()));
        move.activity().ifPresent(_ -> sending.judge(move));
        move.activity()
                .filter(_ -> scope.includes(Milestone.COMMIT))
                .ifPresent(activity -> applying.judge(move, activity));
    }

    private static void checkTerm(Move move) {
        long term = move.raft.currentTerm();
        move.require(term >= move.term, "goes back from term %s to term %s.", move.term, term);
        move.require(
                term > move.term
                        || move.votedFor.isEmpty()
                        || move.votedFor.equals(move.raft.votedFor()),
                "drops its vote for %s in term %s. A vote lasts for its whole term.",
                move.votedFor,
                term);
        for (OutgoingMessage sent : move.sent) {
            boolean asksAhead =
                    sent.message() instanceof PreVote
                            || (sent.message() instanceof RequestVote request
                                    && request.term() > term);
            move.require(
                    !asksAhead || move.activity().isEmpty(),
                    "asks for votes in a term that it has not written. %s",
                    NO_PRE_VOTE);
            move.require(
                    sent.message().term() == term,
                    "sends a message of term %s, and the last term that it has written is %s.",
                    sent.message().term(),
                    term);
        }
    }

    private static void checkAnswer(Message message, Move move) {
        boolean isRequest =
                message instanceof AppendEntries
                        || (message instanceof InstallSnapshot && move.activity().isPresent())
                        || (message instanceof RequestVote && move.voters.contains(message.from()));
        if (isRequest
                || message instanceof RequestVote.Reply
                || message instanceof AppendEntries.Reply) {
            move.require(
                    move.raft.currentTerm() >= message.term(),
                    "sees the later term %s, and does not enter and write it. Every request and"
                        + " every reply can bring a later term. The lesson rules out staying loyal"
                        + " to a leader instead.",
                    message.term());
        }
        if (isRequest) {
            move.require(
                    move.answer().isPresent(),
                    "does not reply to %s. Every request gets a reply, even a rejected one.",
                    message.from());
            move.require(
                    message.term() >= move.term || !move.answer().orElse(false),
                    "agrees to a request of the earlier term %s.",
                    message.term());
        }
    }
}
