package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import proglog.Bytes;
import proglog.raft.LogEntry;
import proglog.raft.PersistentState;
import proglog.raft.RaftCore;
import proglog.raft.RaftRole;
import proglog.raft.VoterSet;

/// What a reader sees of a server between two steps. Of one that is down that is its disk.
/// Immutable.
///
/// @param votedFor the server that got its vote in this term, or an empty name
/// @param onDisk index of the last entry that is on its disk
/// @param discarded index of the last entry that a snapshot stands for
/// @param entries those after it
/// @param voters according to its log; none while it is down
record ServerView(
        String name,
        boolean isUp,
        RaftRole role,
        long term,
        String votedFor,
        long commitIndex,
        long onDisk,
        long discarded,
        List<LogEntry> entries,
        List<String> voters) {

    static ServerView of(SimulatedServer server) {
        return server.isUp() ? running(server) : down(server);
    }

    private static ServerView running(SimulatedServer server) {
        RaftCore raft = server.raft();
        long discarded = raft.log().snapshot().lastIncludedIndex();
        List<LogEntry> entries = new ArrayList<>();
        for (long index = discarded + 1; index <= raft.log().lastIndex(); index++) {
            entries.add(raft.log().get(index));
        }
        return new ServerView(
                server.name(),
                true,
                raft.role(),
                raft.currentTerm(),
                raft.votedFor(),
                raft.commitIndex(),
                server.disk().lastIndex(),
                discarded,
                List.copyOf(entries),
                raft.log().voters().servers());
    }

    private static ServerView down(SimulatedServer server) {
        PersistentState stored = server.disk().read();
        long discarded = stored.snapshot().lastIncludedIndex();
        return new ServerView(
                server.name(),
                false,
                RaftRole.FOLLOWER,
                stored.currentTerm(),
                stored.votedFor(),
                discarded,
                server.disk().lastIndex(),
                discarded,
                stored.entries(),
                List.of());
    }

    long lastIndex() {
        return discarded + entries.size();
    }

    /// The entry at `index`, unless the log ends before it or a snapshot stands for it.
    Optional<LogEntry> entry(long index) {
        return index > discarded && index <= lastIndex()
                ? Optional.of(entries.get((int) (index - discarded) - 1))
                : Optional.empty();
    }

    boolean leads() {
        return isUp && role == RaftRole.LEADER;
    }

    /// Whether the log has an entry of `term` at `index`, as far as can be seen.
    boolean has(long index, long term) {
        return index <= discarded || entry(index).filter(one -> one.term() == term).isPresent();
    }

    /// The last index up to which this log and `other` are the same.
    long sameAs(ServerView other) {
        long same = Math.max(discarded, other.discarded);
        while (entry(same + 1).isPresent() && entry(same + 1).equals(other.entry(same + 1))) {
            same++;
        }
        return Math.min(same, Math.min(lastIndex(), other.lastIndex()));
    }

    /// What an entry holds, in a word.
    static String word(LogEntry entry) {
        return switch (entry.content()) {
            case LogEntry.Command(Bytes bytes) when !MachineState.isValue(bytes) -> "zeros";
            case LogEntry.Command command -> "v" + MachineState.value(command.bytes());
            case LogEntry.Blank _ -> "blank";
            case VoterSet voters -> "{" + voters + "}";
        };
    }

    static String describe(LogEntry entry) {
        return "%s of term %s".formatted(word(entry), entry.term());
    }
}
