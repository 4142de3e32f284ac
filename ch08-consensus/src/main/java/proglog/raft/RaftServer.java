package proglog.raft;

import java.util.List;
import java.util.random.RandomGenerator;
import proglog.Bytes;

/// One server of a Raft that a reader designs. Not thread-safe.
///
/// ```text
///   tick, receive, propose ──▶ RaftServer ──▶ Host: send, writeTerm, writeEntries, apply
/// ```
///
/// The server has no thread, clock, file, socket or mutable static field, and calls its [Host] only
/// from within these methods. The lesson is `ch08-consensus/README.md`.
public interface RaftServer {

    /// An election timeout lasts from this many ticks to twice as many.
    int ELECTION_TICKS = 20;

    /// A leader sends each follower an [AppendEntries] at least once in this many ticks.
    int HEARTBEAT_TICKS = 5;

    /// A tick has passed: 50 ms in a real cluster.
    void tick();

    /// A [RequestVote], an [AppendEntries] or the reply to one of them has arrived.
    void receive(Message message);

    /// A leader appends an entry with `content` to its log, and returns true. Any other server does
    /// nothing, and returns false.
    boolean propose(LogEntry.Content content);

    /// A server whose log does not grow without end. It also receives [InstallSnapshot], always
    /// with a whole snapshot, and replies to that with an [AppendEntries.Reply].
    interface WithSnapshots extends RaftServer {

        /// The state machine had `state` after the entry at `index`, which this server has applied
        /// and which its snapshot does not cover. The server writes a snapshot up to there, and
        /// discards those entries.
        void compact(long index, Bytes state);
    }

    /// The world outside a server. The calls take effect in their order: a write is on the disk
    /// before any later call takes effect, and a crash may come between any two.
    interface Host {

        /// Sends `message` to another server. The network may lose, delay, repeat and reorder it.
        void send(String to, Message message);

        /// Stores the current term, and the vote in it: a name, or `""` for none.
        void writeTerm(long term, String votedFor);

        /// Stores consecutive entries. They replace the stored entry at the index of the first of
        /// them, and *all* after it. An empty list changes nothing.
        void writeEntries(List<LogEntry> entries);

        /// Hands over a committed entry of any content. After each start the first one is the one
        /// after [Start#snapshot], and each further one has the next index.
        void apply(LogEntry entry);

        /// Stores `snapshot` in place of an older one, and deletes the entries that it covers, all
        /// in one write. The entries after it stay only if the stored log has its last entry, with
        /// that index and term.
        ///
        /// A snapshot that goes beyond the applied entries also counts as applied: the state
        /// machine gets its state, and the next entry to apply is the one after it.
        default void writeSnapshot(Snapshot snapshot) {
            throw new UnsupportedOperationException("this host stores no snapshots");
        }
    }

    /// What a server knows when it starts.
    ///
    /// @param id its name
    /// @param founders the voters until the log names others, which are those of `snapshot`; none
    ///   on a server that joins later
    /// @param term the last term that it has written, or 0
    /// @param votedFor the vote that it has written with that term, or `""`
    /// @param log the entries that it has written after `snapshot`; immutable
    /// @param maxEntries how many entries one message may carry, at least 1
    /// @param random its only source of chance, so that a seed repeats a run
    /// @param snapshot the one on its disk, which the state machine begins with. Before the first
    ///   one, this ends at index 0 with term 0
    record Start(
            String id,
            List<String> founders,
            long term,
            String votedFor,
            List<LogEntry> log,
            int maxEntries,
            RandomGenerator random,
            Snapshot snapshot) {

        /// A start without a snapshot.
        public Start(
                String id,
                List<String> founders,
                long term,
                String votedFor,
                List<LogEntry> log,
                int maxEntries,
                RandomGenerator random) {
            this(
                    id,
                    founders,
                    term,
                    votedFor,
                    log,
                    maxEntries,
                    random,
                    Snapshot.initial(VoterSet.of(founders.toArray(String[]::new))));
        }
    }

    /// The constructor of a server.
    @FunctionalInterface
    interface Factory {
        RaftServer start(Start start, Host host);
    }
}
