package proglog.raft;

import static proglog.raft.RaftServer.ELECTION_TICKS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import proglog.Bytes;

/// Runs a [RaftServer] in the place of [Raft]. It knows the server only by what goes in and out.
/// Not thread-safe.
///
/// It builds what a node needs beyond figure 2 from the server's three inputs:
///
/// - A linearizable read is a no-op entry, which the leader proposes after the read has begun.
/// - A change of the voters is a proposal, made when the last change and an entry of this term are
///   committed. A new voter counts at once, before it has caught up. A leader cannot remove itself.
/// - A transfer of leadership gives the chosen server ticks until its election timeout elapses.
/// - A large snapshot travels in [SnapshotChunks].
///
/// The log only grows, unless the server is a [RaftServer.WithSnapshots].
public final class RaftDriver implements RaftCore {

    private static final int ENTRY_BYTES = 20; // of the simulator's entries
    private static final int MOST_ENTRIES = 32; // in a message, so that large ones fit into a call

    private record Read(ReadIndex request, long index) {}

    private final String id;
    private final ServerEffects effects;
    private final RaftServer server;
    private final SnapshotChunks chunks;
    private final long tickMillis;
    private final int maxEntries;
    private long wakeAtMillis;
    private long ticks;
    private long heardTicks = -ELECTION_TICKS; // when a leader was heard last
    private final List<ReadIndex.Reply> answers = new ArrayList<>();

    // These hold for one term.
    private long term;
    private String followed = ServerState.NOBODY;
    private final Map<String, Long> matchIndexes = new HashMap<>();
    private final List<ReadIndex> newReads = new ArrayList<>();
    private final List<Read> reads = new ArrayList<>(); // wait for their no-op entry
    private String successor = ServerState.NOBODY; // is told to lead when it has caught up
    private long transferEndTicks;

    private RaftDriver(
            RaftServer.Factory factory,
            String id,
            PersistentState stored,
            RaftConfig config,
            RandomGenerator random,
            long nowMillis) {
        this.id = id;
        this.effects = new ServerEffects(id, stored);
        this.tickMillis = Math.max(1, config.electionTimeoutMillis() / ELECTION_TICKS);
        this.maxEntries = Math.clamp(config.maxMessageBytes() / ENTRY_BYTES, 1, MOST_ENTRIES);
        this.wakeAtMillis = nowMillis + tickMillis;
        this.chunks = new SnapshotChunks(id);
        // An empty start shows what the server is, before a log without its beginning confuses it.
        if (stored.snapshot().lastIncludedIndex() > 0
                && !(start(
                                factory,
                                PersistentState.initial(VoterSet.of(id)),
                                new SplittableRandom(0))
                        instanceof RaftServer.WithSnapshots)) {
            throw new IllegalArgumentException(
                    ("the files of %s begin with a snapshot, and this Raft has no snapshots: write"
                                    + " stage snapshots, or use a new directory")
                            .formatted(id));
        }
        this.server = start(factory, stored, random);
    }

    private RaftServer start(
            RaftServer.Factory factory, PersistentState stored, RandomGenerator random) {
        return factory.start(
                new RaftServer.Start(
                        id,
                        stored.snapshot().voters().servers(),
                        stored.currentTerm(),
                        stored.votedFor(),
                        List.copyOf(stored.entries()),
                        maxEntries,
                        random,
                        stored.snapshot()),
                effects);
    }

    /// Starts a driver around each server that `factory` makes.
    public static RaftCore.Factory of(RaftServer.Factory factory) {
        return (id, stored, config, random, nowMillis) ->
                new RaftDriver(factory, id, stored, config, random, nowMillis);
    }

    @Override
    public void tick(long nowMillis) {
        if (nowMillis >= wakeAtMillis) {
            wakeAtMillis = nowMillis + tickMillis;
            tick();
        }
    }

    private void tick() {
        ticks++;
        server.tick();
        noteTerm();
        chunks.tick(ticks, term, log().voters());
    }

    @Override
    public long wakeAtMillis() {
        return wakeAtMillis;
    }

    @Override
    public void receive(Message message) {
        switch (message) {
            case ReadIndex request -> newReads.add(request);
            case ReadIndex.Reply reply -> answers.add(reply);
            case TimeoutNow request -> timeOut(request.term());
            case RequestVote request when isDisruptive(request) -> {}
            case RequestVote _, RequestVote.Reply _, AppendEntries _, AppendEntries.Reply _ ->
                    deliver(message);
            case InstallSnapshot chunk when takesSnapshots() ->
                    chunks.collect(chunk).ifPresent(this::deliver);
            case InstallSnapshot chunk ->
                    throw new IllegalStateException(
                            "%s sends a snapshot, and the Raft of %s has no snapshots: write stage send-snapshots"
                                    .formatted(chunk.from(), id));
            case InstallSnapshot.Reply reply -> chunks.proceed(reply);
            case PreVote _, PreVote.Reply _ -> {}
        }
    }

    // A removed server hears no leader, and would depose each one (thesis, section 4.2.3).
    private boolean isDisruptive(RequestVote request) {
        return !log().voters().contains(request.from())
                && (leads() || ticks - heardTicks < ELECTION_TICKS);
    }

    private void timeOut(long ofTerm) {
        for (int i = 0; i <= 2 * ELECTION_TICKS && currentTerm() == ofTerm; i++) {
            tick();
        }
    }

    private void deliver(Message message) {
        effects.deliver(message, server);
        noteTerm();
        if (message.term() == term
                && (message instanceof AppendEntries || message instanceof InstallSnapshot)) {
            followed = message.from();
            heardTicks = ticks;
        } else if (message.term() == term
                && message instanceof AppendEntries.Reply reply
                && reply.success()) {
            matchIndexes.merge(reply.from(), reply.matchIndex(), Math::max);
            chunks.acknowledged(reply.from(), reply.matchIndex());
        }
    }

    private void noteTerm() {
        if (term != currentTerm()) {
            term = currentTerm();
            followed = ServerState.NOBODY;
            matchIndexes.clear();
            reads.clear();
            successor = ServerState.NOBODY;
            transferEndTicks = 0;
        }
    }

    @Override
    public OptionalLong propose(Bytes command) {
        return append(new LogEntry.Command(command))
                ? OptionalLong.of(log().lastIndex())
                : OptionalLong.empty();
    }

    private boolean append(LogEntry.Content content) {
        boolean led = leads();
        boolean mayHaveWon = log().lastTerm() == currentTerm() && role() == RaftRole.CANDIDATE;
        if (ticks < transferEndTicks || mayHaveWon) {
            return false;
        }
        LogEntry next = new LogEntry(log().lastIndex() + 1, currentTerm(), content);
        boolean isTaken = server.propose(content);
        boolean isWritten =
                log().lastIndex() == next.index() && log().get(next.index()).equals(next);
        if (isTaken != isWritten || (led && !isTaken)) {
            throw new IllegalStateException(
                    ("propose returns %s, and has %s index %s of term %s. A leader writes that"
                         + " entry and returns true; any other server only returns false. The"
                         + " lesson rules out that a leader steps down before it sees a later term")
                            .formatted(
                                    isTaken,
                                    isWritten ? "written" : "not written",
                                    next.index(),
                                    next.term()));
        }
        return isTaken;
    }

    @Override
    public boolean read(long read) {
        ReadIndex request = new ReadIndex(currentTerm(), id, read);
        if (leads()) {
            newReads.add(request);
        } else if (!followed.isEmpty()) {
            effects.send(followed, request);
        }
        return !leaderId().isEmpty();
    }

    @Override
    public boolean addVoter(String voter) {
        return !log().voters().contains(voter) && change(log().voters().with(voter));
    }

    @Override
    public boolean removeVoter(String voter) {
        return isOtherVoter(voter) && change(log().voters().without(voter));
    }

    private boolean change(VoterSet voters) {
        return leads()
                && log().hasVotersWithin(commitIndex())
                && log().termAt(commitIndex()) == currentTerm()
                && append(voters);
    }

    @Override
    public boolean transferLeadership(String voter) {
        boolean isPossible = leads() && isOtherVoter(voter);
        if (isPossible) {
            successor = voter;
            transferEndTicks = ticks + ELECTION_TICKS;
        }
        return isPossible;
    }

    private boolean isOtherVoter(String name) {
        return !name.equals(id) && log().voters().contains(name);
    }

    @Override
    public boolean takesSnapshots() {
        return server instanceof RaftServer.WithSnapshots;
    }

    @Override
    public Snapshot snapshot(long index, Bytes data) {
        return new Snapshot(index, log().termAt(index), log().votersAt(index), data);
    }

    @Override
    public void compact(Snapshot snapshot) {
        long index = snapshot.lastIncludedIndex();
        if (server instanceof RaftServer.WithSnapshots compacting
                && index > log().snapshot().lastIncludedIndex()) {
            compacting.compact(index, snapshot.data());
            if (!log().snapshot().equals(snapshot)) {
                throw new IllegalStateException(
                        ("compact returns, and has not written a snapshot with the given state up"
                                        + " to index %s. The written one ends at index %s")
                                .formatted(index, log().snapshot().lastIncludedIndex()));
            }
        }
    }

    @Override
    public Output output() {
        if (ticks < transferEndTicks
                && matchIndexes.getOrDefault(successor, -1L) == log().lastIndex()) {
            effects.send(successor, new TimeoutNow(currentTerm(), id));
            successor = ServerState.NOBODY;
        }
        // A leader without a majority stays, and its log must not grow with each retry of a read.
        reads.forEach(read -> newReads.removeIf(read.request()::equals));
        if (!newReads.isEmpty() && leads() && append(new LogEntry.Blank())) {
            newReads.forEach(request -> reads.add(new Read(request, log().lastIndex())));
        }
        newReads.clear(); // a read without a response is asked again
        while (!reads.isEmpty() && reads.getFirst().index() <= commitIndex()) {
            answer(reads.removeFirst());
        }
        return effects.output(ServerEffects.take(answers), chunks::outgoing);
    }

    private void answer(Read read) {
        var reply = new ReadIndex.Reply(currentTerm(), id, read.request().read(), read.index());
        if (read.request().from().equals(id)) {
            answers.add(reply);
        } else {
            effects.send(read.request().from(), reply);
        }
    }

    @Override
    public void stored(Output output) {
        effects.stored(output);
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public RaftRole role() {
        RaftRole role = effects.role();
        return role == RaftRole.CANDIDATE && !followed.isEmpty() ? RaftRole.FOLLOWER : role;
    }

    private boolean leads() {
        return role() == RaftRole.LEADER;
    }

    @Override
    public long currentTerm() {
        return effects.term();
    }

    @Override
    public String votedFor() {
        return effects.votedFor();
    }

    @Override
    public String leaderId() {
        return leads() ? id : followed;
    }

    @Override
    public long commitIndex() {
        return effects.commitIndex();
    }

    @Override
    public Map<String, Long> matchIndexes() {
        Map<String, Long> all = new HashMap<>();
        if (leads()) {
            for (String voter : log().voters().without(id).servers()) {
                all.put(voter, matchIndexes.getOrDefault(voter, 0L));
            }
        }
        return all;
    }

    @Override
    public EntryLog log() {
        return effects.log();
    }

    /// What the simulator sees of the server besides its outputs. Immutable.
    ///
    /// @param ticks how many the server has had
    /// @param effects how often it has sent, written or applied something
    /// @param applied the last index that it has applied, which may still wait for the disk
    /// @param maxEntries how many entries it may put into a message
    public record Activity(
            RaftServer server, long ticks, long effects, long applied, int maxEntries) {}

    public Activity activity() {
        return new Activity(server, ticks, effects.count(), effects.applied(), maxEntries);
    }
}
