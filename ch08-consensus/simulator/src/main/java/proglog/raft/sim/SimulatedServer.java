package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import proglog.raft.AppendEntries;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.OutgoingMessage;
import proglog.raft.Output;
import proglog.raft.RaftCore;
import proglog.raft.RaftDriver;
import proglog.raft.RaftRole;
import proglog.raft.RequestVote;
import proglog.raft.Snapshot;
import proglog.raft.VoterSet;
import proglog.raft.wire.MessageBytes;

/// One server of a simulated cluster: Raft with a disk, a state machine, a clock and clients. Not
/// thread-safe.
final class SimulatedServer {

    /// What mistakes are likely to show at: see [#takeTurn].
    private record Standing(long term, String votedFor, RaftRole role, long committed) {}

    private final String name;
    private final Setup setup;
    private final AppliedEntries applied;
    private final SafetyProperties properties;
    private SimulatedDisk disk;
    private final WaitingClients clients;
    private final boolean isRefereed;
    private Referee referee;
    private Optional<Move> move = Optional.empty(); // the last one, if it is refereed
    private RaftCore raft;
    private boolean isUp = true;
    private long starts;
    private long clockMillis; // by this server's own clock
    private long lastMillis; // the virtual time at which it was set last
    private long lastApplied;
    private Standing standing;
    private boolean hasTurned;

    SimulatedServer(
            String name,
            Setup setup,
            boolean isRefereed,
            ClientHistory history,
            AppliedEntries applied,
            SafetyProperties properties) {
        Origin origin = setup.subject().origin();
        this.name = name;
        this.setup = setup;
        this.applied = applied;
        this.properties = properties;
        this.clients = new WaitingClients(history);
        this.disk = new SimulatedDisk(origin.disk(setup.firstVotersFor(name)));
        this.isRefereed = isRefereed;
        this.referee = new Referee(setup.subject().scope(), disk);
        this.raft = start();
        this.lastApplied = disk.lastIndex();
        this.standing = new Standing(origin.term(), "", RaftRole.FOLLOWER, 0);
        if (origin.term() > 0 && !setup.subject().scope().includes(Milestone.CRASHES)) {
            // Such a Raft need not read its disk yet, so a message tells it the term.
            raft.receive(new RequestVote.Reply(origin.term(), name.equals("a") ? "b" : "a", false));
        }
    }

    private RaftCore start() {
        starts++;
        String id = String.valueOf(name.toCharArray()); // not the object that the voters have
        long seed = setup.seed() * 31 + name.hashCode() * 1009L + starts;
        return setup.subject()
                .factory()
                .start(id, disk.read(), setup.config(), new SplittableRandom(seed), clockMillis);
    }

    String name() {
        return name;
    }

    boolean isUp() {
        return isUp;
    }

    RaftCore raft() {
        return raft;
    }

    SimulatedDisk disk() {
        return disk;
    }

    WaitingClients clients() {
        return clients;
    }

    long lastApplied() {
        return lastApplied;
    }

    void crash(int survivors) {
        isUp = false;
        disk.crash(survivors);
        clients.forget();
        properties.forget(name, disk.term());
    }

    void restart(long millis) {
        isUp = true;
        clockMillis = clockAt(millis);
        lastMillis = millis;
        raft = start();
        referee = new Referee(setup.subject().scope(), disk);
        begin(new ClusterStep.Restart(name));
        restore(disk.read().snapshot());
    }

    void replaceDisk(long millis) {
        crash(0);
        disk = new SimulatedDisk(Origin.ZERO.disk(VoterSet.NONE));
        restart(millis);
    }

    private void restore(Snapshot snapshot) {
        applied.restore(name, snapshot);
        lastApplied = snapshot.lastIncludedIndex();
    }

    /// The timer runs out, however long that takes by this server's clock.
    void wake(long millis) {
        long effects = effects();
        tick(millis);
        for (int i = 0; countsTicks() && effects() == effects && i < TimerRules.MOST_TICKS; i++) {
            tick(millis);
        }
    }

    boolean countsTicks() {
        return raft instanceof RaftDriver;
    }

    /// How often a server that counts ticks has done something.
    long effects() {
        return raft instanceof RaftDriver driver ? driver.activity().effects() : 0;
    }

    /// The clock goes on to when Raft wants to be told the time.
    void tick(long millis) {
        setClock(Math.max(clockAt(millis), raft.wakeAtMillis()), millis);
    }

    /// Time passes, but no timer runs out.
    void passTime(long millis) {
        setClock(Math.min(clockAt(millis), raft.wakeAtMillis() - 1), millis);
    }

    private void setClock(long clock, long millis) {
        clockMillis = Math.max(clockMillis, clock);
        lastMillis = millis;
        raft.tick(clockMillis);
    }

    private long clockAt(long millis) {
        return clockMillis + Math.max(0, millis - lastMillis);
    }

    /// How long after `millis` the timer runs out.
    long sleepsMillis(long millis) {
        return setup.isPatient(name)
                ? Integer.MAX_VALUE
                : Math.max(0, raft.wakeAtMillis() - clockAt(millis));
    }

    // A design may apply on its next tick, so a server without a timer gets that one. It has just
    // heard its leader, and starts no election.
    void receive(Message message, long millis) {
        raft.receive(MessageBytes.copy(message));
        if (setup.isPatient(name)
                && message instanceof AppendEntries request
                && request.term() == raft.currentTerm()
                && request.leaderCommit() > raft.commitIndex()) {
            tick(millis);
        }
    }

    void saveState() {
        if (raft.takesSnapshots() && lastApplied > discarded()) {
            disk.compact(raft.snapshot(lastApplied, applied.state(lastApplied).toBytes()));
        }
    }

    // A real host compacts at its last snapshot but one, and restarts from the last.
    void takeSnapshot() {
        Snapshot earlier = disk.snapshot();
        saveState();
        Snapshot chosen = earlier.lastIncludedIndex() > discarded() ? earlier : disk.snapshot();
        if (chosen.lastIncludedIndex() > discarded()) {
            move.ifPresent(now -> now.compactedUpTo = chosen.lastIncludedIndex());
            raft.compact(chosen);
        }
    }

    private long discarded() {
        return raft.log().snapshot().lastIncludedIndex();
    }

    /// A step is about to happen.
    void begin(ClusterStep step) {
        move = isRefereed ? Optional.of(new Move(raft, step)) : Optional.empty();
    }

    /// What a referee has seen of the last step.
    Optional<Move> move() {
        return move;
    }

    /// Does what Raft asks for. Returns the messages to be sent.
    List<OutgoingMessage> proceed() {
        List<OutgoingMessage> messages = new ArrayList<>();
        List<LogEntry> newEntries = new ArrayList<>();
        List<Output> outputs = new ArrayList<>();
        boolean isStored;
        do {
            Output output = raft.output();
            outputs.add(output);
            move.ifPresent(now -> referee.see(output, now));
            messages.addAll(output.messages());
            newEntries.addAll(output.entries());
            isStored = store(output);
        } while (isStored);
        move.ifPresent(this::judge); // first, since a broken rule explains a broken property
        for (Output output : outputs) {
            output.snapshot().ifPresent(this::restore);
            output.committed().forEach(this::apply);
            output.reads().forEach(clients::readable);
        }
        clients.answerReads(lastApplied, applied.state(lastApplied));
        properties.check(raft, newEntries);
        noteTurn();
        return messages;
    }

    private void judge(Move now) {
        referee.judge(now);
        if (setup.subject().isStrict() && now.breach().isPresent()) {
            throw new PropertyViolation(RaftProperty.FIGURE_2, now.breach().get());
        }
    }

    /// Returns whether everything is on the disk, and Raft may have more to say because of that.
    private boolean store(Output output) {
        if (output.messagesOnceStored().isEmpty() && disk.wasGiven(output)) {
            return false;
        }
        boolean isInstant = setup.instantDisk() || (disk.isIdle() && disk.wasGiven(output));
        disk.write(output);
        if (isInstant) {
            sync();
        }
        return isInstant;
    }

    /// The disk completes its oldest write.
    void sync() {
        Output output = disk.sync();
        move.ifPresent(_ -> referee.stored(output, name));
        raft.stored(output);
    }

    private void apply(LogEntry entry) {
        applied.apply(name, entry);
        lastApplied = entry.index();
        clients.applied(entry, applied.state(lastApplied));
    }

    private void noteTurn() {
        long committed = raft.role() == RaftRole.LEADER ? raft.commitIndex() : 0;
        Standing now = new Standing(raft.currentTerm(), raft.votedFor(), raft.role(), committed);
        hasTurned = !now.equals(standing);
        standing = now;
    }

    /// Whether the last step has changed the server's term, vote or role, or what it has committed
    /// as a leader. Says so once.
    boolean takeTurn() {
        boolean taken = hasTurned;
        hasTurned = false;
        return taken;
    }
}
