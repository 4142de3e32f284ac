package proglog.raft;

import java.util.Optional;

/// Puts the term into the number of each call that leaves this server, and takes it out of the
/// response. Holds no state.
///
/// ```text
///   | the term's lowest 20 bits | the leader's count: 44 bits |
/// ```
///
/// A leader counts its calls anew in each term. A follower answers a late call of an earlier term
/// with the present term and the old number. If the caller leads again, it must not take that for
/// the response to a later call: it would confirm a read without a majority (thesis, section 6.4).
final class CallNumbers {

    private static final int COUNT_BITS = 44;

    private CallNumbers() {}

    /// `message` as another server gets it.
    static Message sent(Message message) {
        return switch (message) {
            case AppendEntries call ->
                    new AppendEntries(
                            call.term(),
                            call.leaderId(),
                            call.prevLogIndex(),
                            call.prevLogTerm(),
                            call.entries(),
                            call.leaderCommit(),
                            first(call.term()) + call.call());
            case InstallSnapshot call ->
                    new InstallSnapshot(
                            call.term(),
                            call.leaderId(),
                            call.lastIncludedIndex(),
                            call.lastIncludedTerm(),
                            call.voters(),
                            call.offset(),
                            call.data(),
                            call.done(),
                            first(call.term()) + call.call());
            default -> message;
        };
    }

    /// `message` as a server in `term` reads it; nothing if it answers a call of an earlier term. A
    /// response of another term stays as it is, because only its term counts.
    static Optional<Message> received(Message message, long term) {
        return switch (message) {
            case AppendEntries.Reply reply when reply.term() == term ->
                    count(reply.call(), term).map(count -> withCall(reply, count));
            case InstallSnapshot.Reply reply when reply.term() == term ->
                    count(reply.call(), term).map(count -> withCall(reply, count));
            default -> Optional.of(message);
        };
    }

    private static long first(long term) {
        return term << COUNT_BITS;
    }

    private static Optional<Long> count(long number, long term) {
        return Optional.of(number - first(term)).filter(count -> count >>> COUNT_BITS == 0);
    }

    private static Message withCall(AppendEntries.Reply reply, long call) {
        return new AppendEntries.Reply(
                reply.term(), reply.from(), reply.success(), reply.matchIndex(), call);
    }

    private static Message withCall(InstallSnapshot.Reply reply, long call) {
        return new InstallSnapshot.Reply(
                reply.term(), reply.from(), reply.lastIncludedIndex(), reply.offset(), call);
    }
}
