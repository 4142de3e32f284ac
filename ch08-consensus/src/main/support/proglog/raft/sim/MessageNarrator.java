package proglog.raft.sim;

import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.Message;
import proglog.raft.PreVote;
import proglog.raft.RaftRole;
import proglog.raft.ReadIndex;
import proglog.raft.RequestVote;
import proglog.raft.TimeoutNow;

/// Says in a sentence what a server does with a message. For one message.
final class MessageNarrator {

    private final ServerView before;
    private final ServerView after;
    private final Move move;
    private final String name;

    MessageNarrator(ServerView before, ServerView after, Move move) {
        this.move = move;
        this.before = before;
        this.after = after;
        this.name = after.name();
    }

    String tell(Message message) {
        if (message.term() < before.term()) {
            return "%s gets a message from %s of term %s, and is in term %s already."
                    .formatted(name, message.from(), message.term(), before.term());
        }
        if (message.term() > after.term()) {
            return "%s gets a message from %s of term %s, and stays in term %s."
                    .formatted(name, message.from(), message.term(), after.term());
        }
        return switch (message) {
            case Message.Request request -> answer(request);
            case Message.Reply reply -> evaluate(reply);
        };
    }

    private String answer(Message.Request message) {
        String from = message.from();
        return switch (message) {
            case RequestVote request -> vote(request);
            case AppendEntries request -> entries(request);
            case PreVote _ -> "%s asks %s for a pre-vote.".formatted(from, name);
            case InstallSnapshot request ->
                    request.done()
                            ? snapshot(request)
                            : "%s has a part of a snapshot from %s.".formatted(name, from);
            case TimeoutNow _ ->
                    "%s hands leadership over to %s%s.".formatted(from, name, election());
            case ReadIndex _ ->
                    "%s asks %s what it has to apply before a read.".formatted(from, name);
        };
    }

    private String evaluate(Message.Reply message) {
        String from = message.from();
        return switch (message) {
            case RequestVote.Reply reply ->
                    reply.voteGranted()
                            ? "%s has the vote of %s.".formatted(name, from)
                            : "%s does not get the vote of %s.".formatted(name, from);
            case PreVote.Reply reply ->
                    reply.voteGranted()
                            ? "%s would get the vote of %s%s.".formatted(name, from, election())
                            : "%s would not get the vote of %s.".formatted(name, from);
            case AppendEntries.Reply reply ->
                    reply.success()
                            ? "%s learns that %s has its log up to index %s."
                                    .formatted(name, from, reply.matchIndex())
                            : "%s learns that the log of %s differs after index %s."
                                    .formatted(name, from, reply.matchIndex());
            case InstallSnapshot.Reply _ ->
                    "%s learns that %s has a part of the snapshot.".formatted(name, from);
            case ReadIndex.Reply reply ->
                    "%s may serve a read once it has applied index %s."
                            .formatted(name, reply.readIndex());
        };
    }

    private String vote(RequestVote request) {
        String candidate = request.candidateId();
        if (move.answer().orElse(false)) {
            return "%s gives its vote to %s in term %s.".formatted(name, candidate, after.term());
        }
        if (move.answer().isEmpty() || move.breach().isPresent()) {
            return "%s gives no vote to %s in term %s.".formatted(name, candidate, after.term());
        }
        String reason =
                after.votedFor().isEmpty()
                        ? "its own log is more up-to-date"
                        : "it has voted for " + after.votedFor();
        return "%s denies its vote to %s in term %s: %s."
                .formatted(name, candidate, after.term(), reason);
    }

    private String entries(AppendEntries request) {
        String leader = request.leaderId();
        long prev = request.prevLogIndex();
        boolean lacksPrevious = !after.has(prev, request.prevLogTerm());
        if (move.breach().isPresent() || (lacksPrevious && move.answer().isEmpty())) {
            return "%s hears from %s, the leader of term %s: after index %s of term %s come entries up to index %s. Its commit index is %s."
                    .formatted(
                            name,
                            leader,
                            request.term(),
                            prev,
                            request.prevLogTerm(),
                            prev + request.entries().size(),
                            request.leaderCommit());
        }
        if (lacksPrevious) {
            return ("%s hears %s, the leader of term %s. It rejects the request, because it"
                            + " has no entry of term %s at index %s.")
                    .formatted(name, leader, after.term(), request.prevLogTerm(), prev);
        }
        if (request.entries().isEmpty()) {
            return "%s hears %s, the leader of term %s.".formatted(name, leader, after.term());
        }
        String range = range(prev + 1, prev + request.entries().size());
        long same = before.sameAs(after);
        if (same == after.lastIndex() && same == before.lastIndex()) {
            return "%s gets %s from %s, and has that already.".formatted(name, range, leader);
        }
        return same < before.lastIndex()
                ? "%s deletes its log from index %s on. Then it appends %s from %s."
                        .formatted(name, same + 1, range, leader)
                : "%s appends %s from %s.".formatted(name, range, leader);
    }

    private String snapshot(InstallSnapshot request) {
        long index = request.lastIncludedIndex();
        String gets =
                "%s gets a snapshot up to index %s of term %s from %s"
                        .formatted(name, index, request.lastIncludedTerm(), request.from());
        if (before.has(index, request.lastIncludedTerm())) {
            return gets + ", and has that entry already.";
        }
        return gets + (after.discarded() == index ? ", which replaces its whole log." : ".");
    }

    private static String range(long first, long last) {
        return first == last ? "index " + first : "indexes %s to %s".formatted(first, last);
    }

    private String election() {
        return after.role() == RaftRole.CANDIDATE && after.term() > before.term()
                ? ", so it starts an election in term %s and votes for itself"
                        .formatted(after.term())
                : "";
    }
}
