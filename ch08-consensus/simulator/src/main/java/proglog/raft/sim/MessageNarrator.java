package proglog.raft.sim;

import java.util.Optional;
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
            return Sentence.of(
                    "%s is in term %s, and %s of term %s from %s.",
                    name,
                    before.term(),
                    move.answer().equals(Optional.of(false))
                            ? "rejects a request"
                            : "gets a message",
                    message.term(),
                    message.from());
        }
        if (message.term() > after.term()) {
            return Sentence.of(
                    "%s gets a message from %s of term %s, and stays in term %s.",
                    name, message.from(), message.term(), after.term());
        }
        return switch (message) {
            case Message.Request request -> answer(request);
            case AppendEntries.Reply reply when reply.term() > before.term() -> laterTerm(reply);
            case RequestVote.Reply reply when reply.term() > before.term() -> laterTerm(reply);
            case Message.Reply reply -> evaluate(reply);
        };
    }

    private String laterTerm(Message reply) {
        return Sentence.of(
                "%s learns from a reply of %s that term %s has begun.",
                name, reply.from(), reply.term());
    }

    private String answer(Message.Request message) {
        String from = message.from();
        return switch (message) {
            case RequestVote request -> vote(request);
            case AppendEntries request -> entries(request);
            case PreVote _ -> Sentence.of("%s asks %s for a pre-vote.", from, name);
            case InstallSnapshot request ->
                    request.done()
                            ? snapshot(request)
                            : Sentence.of("%s has a part of a snapshot from %s.", name, from);
            case TimeoutNow _ ->
                    Sentence.of("%s hands leadership over to %s%s.", from, name, election());
            case ReadIndex _ ->
                    Sentence.of("%s asks %s what it has to apply before a read.", from, name);
        };
    }

    private String evaluate(Message.Reply message) {
        String from = message.from();
        return switch (message) {
            case RequestVote.Reply _ when before.role() != RaftRole.CANDIDATE ->
                    Sentence.of("%s no longer needs the vote of %s.", name, from);
            case RequestVote.Reply _ when !before.voters().contains(from) ->
                    Sentence.of("%s hears from %s, which is not among its voters.", name, from);
            case RequestVote.Reply reply ->
                    reply.voteGranted()
                            ? Sentence.of("%s has the vote of %s.", name, from)
                            : Sentence.of("%s gets a no from %s.", name, from);
            case PreVote.Reply reply ->
                    reply.voteGranted()
                            ? Sentence.of("%s would get the vote of %s%s.", name, from, election())
                            : Sentence.of("%s would not get the vote of %s.", name, from);
            case AppendEntries.Reply reply -> acknowledgement(reply);
            case InstallSnapshot.Reply _ ->
                    Sentence.of("%s learns that %s has a part of the snapshot.", name, from);
            case ReadIndex.Reply reply ->
                    Sentence.of(
                            "%s may serve a read once it has applied index %s.",
                            name, reply.readIndex());
        };
    }

    // A reply does not say why it rejects, and what its hint means is the design's affair.
    private String acknowledgement(AppendEntries.Reply reply) {
        if (!reply.success()) {
            return Sentence.of("%s hears that %s has rejected a request.", name, reply.from());
        }
        return reply.matchIndex() == 0
                ? Sentence.of("%s hears that %s follows it.", name, reply.from())
                : Sentence.of(
                        "%s hears that %s has its log up to index %s.",
                        name, reply.from(), reply.matchIndex());
    }

    private String vote(RequestVote request) {
        String candidate = request.candidateId();
        if (move.answer().orElse(false)) {
            return Sentence.of(
                    "%s gives its vote to %s in term %s.", name, candidate, after.term());
        }
        if (move.answer().isEmpty() || move.breach().isPresent()) {
            return Sentence.of("%s gives no vote to %s in term %s.", name, candidate, after.term());
        }
        String reason =
                after.votedFor().isEmpty() || after.votedFor().equals(candidate)
                        ? "its own log is more up-to-date"
                        : Sentence.of(
                                "it has voted for %s",
                                after.votedFor().equals(name) ? "itself" : after.votedFor());
        return Sentence.of(
                "%s denies its vote to %s in term %s: %s.", name, candidate, after.term(), reason);
    }

    private String entries(AppendEntries request) {
        String leader = request.leaderId();
        long prev = request.prevLogIndex();
        boolean lacksPrevious = !after.has(prev, request.prevLogTerm());
        if (move.breach().isPresent() || (lacksPrevious && move.answer().isEmpty())) {
            return Sentence.of(
                    "%s hears from %s, the leader of term %s: after index %s of term %s come"
                            + " entries up to index %s. Its commit index is %s.",
                    name,
                    leader,
                    request.term(),
                    prev,
                    request.prevLogTerm(),
                    prev + request.entries().size(),
                    request.leaderCommit());
        }
        if (lacksPrevious) {
            return Sentence.of(
                    "%s hears %s, the leader of term %s. It rejects the request, because it"
                            + " has no entry of term %s at index %s.",
                    name, leader, after.term(), request.prevLogTerm(), prev);
        }
        if (request.entries().isEmpty()) {
            return Sentence.of("%s hears %s, the leader of term %s.", name, leader, after.term());
        }
        String range = range(prev + 1, prev + request.entries().size());
        long same = before.sameAs(after);
        if (same == after.lastIndex() && same == before.lastIndex()) {
            return Sentence.of("%s gets %s from %s, and has that already.", name, range, leader);
        }
        String added = range(same + 1, after.lastIndex());
        return same < before.lastIndex()
                ? Sentence.of(
                        "%s deletes its log from index %s on. Then it appends %s from %s.",
                        name, same + 1, added, leader)
                : Sentence.of("%s appends %s from %s.", name, added, leader);
    }

    private String snapshot(InstallSnapshot request) {
        long index = request.lastIncludedIndex();
        String gets =
                Sentence.of(
                        "%s gets a snapshot up to index %s of term %s from %s",
                        name, index, request.lastIncludedTerm(), request.from());
        if (before.has(index, request.lastIncludedTerm())) {
            return gets + ", and has that entry already.";
        }
        return gets + (after.discarded() == index ? ", which replaces its whole log." : ".");
    }

    private static String range(long first, long last) {
        return first == last ? "index " + first : Sentence.of("indexes %s to %s", first, last);
    }

    private String election() {
        return after.role() == RaftRole.CANDIDATE && after.term() > before.term()
                ? Sentence.of(
                        ", so it starts an election in term %s and votes for itself", after.term())
                : "";
    }
}
