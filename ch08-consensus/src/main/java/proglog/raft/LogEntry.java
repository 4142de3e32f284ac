package proglog.raft;

import proglog.Bytes;

/// One log entry. Immutable.
///
/// @param index its position in the log; the first index is 1
/// @param term when it was received by the leader
/// @param content what it is for
public record LogEntry(long index, long term, Content content) {

    private static final int HEADER_BYTES = 16;

    /// What an entry holds.
    public sealed interface Content permits Command, Blank, VoterSet {}

    /// A command for the state machine. Immutable.
    public record Command(Bytes bytes) implements Content {}

    /// The entry with which a leader begins its term (§8). Immutable.
    public record Blank() implements Content {}

    /// How many bytes it takes in a message, roughly.
    int length() {
        return HEADER_BYTES + (content instanceof Command command ? command.bytes().length() : 0);
    }
}
