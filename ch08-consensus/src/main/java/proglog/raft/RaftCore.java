package proglog.raft;

import java.util.Map;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import proglog.Bytes;

/// What the simulator and the engine `course` run: [Raft], or a [RaftDriver] around a reader's own
/// design. Not thread-safe.
public sealed interface RaftCore permits Raft, RaftDriver {

    /// Starts a server, with the arguments of the constructor of [Raft].
    @FunctionalInterface
    interface Factory {
        RaftCore start(
                String id,
                PersistentState stored,
                RaftConfig config,
                RandomGenerator random,
                long nowMillis);
    }

    /// Tells the time: at [#wakeAtMillis], and before any other input.
    void tick(long nowMillis);

    /// When [#tick] is due if nothing else happens before.
    long wakeAtMillis();

    /// Takes a message from another server.
    void receive(Message message);

    /// See [Raft#propose].
    OptionalLong propose(Bytes command);

    /// See [Raft#read].
    boolean read(long read);

    /// Begins to give `server` a vote. Returns false, and does nothing, if this server does not
    /// lead, or another change is not committed yet.
    boolean addVoter(String server);

    /// Takes the vote of `server`. Returns false, and does nothing, if this server does not lead,
    /// or another change is not committed yet.
    boolean removeVoter(String server);

    /// Hands leadership over to `server` when it has caught up. Returns whether this server leads
    /// and the other one votes.
    boolean transferLeadership(String server);

    /// Whether [#compact] may be called. A reader's Raft keeps its whole log at first.
    default boolean takesSnapshots() {
        return true;
    }

    /// See [Raft#snapshot].
    Snapshot snapshot(long index, Bytes data);

    /// See [Raft#compact].
    void compact(Snapshot snapshot);

    /// What is to be done because of all inputs since the last call.
    Output output();

    /// Everything that `output` asks to store is on the disk, and so is everything before it.
    void stored(Output output);

    /// This server's name.
    String id();

    /// What this server is at the moment.
    RaftRole role();

    long currentTerm();

    /// The server that got this one's vote in the current term, or an empty name.
    String votedFor();

    /// The leader of the current term, or an empty name while it is not known.
    String leaderId();

    long commitIndex();

    /// The servers that this one replicates to, if it leads, and how far their logs are known to
    /// match.
    Map<String, Long> matchIndexes();

    /// The log, to be read only between two calls.
    EntryLog log();
}
