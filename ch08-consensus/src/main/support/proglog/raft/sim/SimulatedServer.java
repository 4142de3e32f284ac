package proglog.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import proglog.raft.LogEntry;
import proglog.raft.OutgoingMessage;
import proglog.raft.Output;
import proglog.raft.Raft;
import proglog.raft.RaftRole;
import proglog.raft.Snapshot;

/// One server of a simulated cluster: Raft with a disk, a state machine, a clock and clients. For
/// one thread only.
final class SimulatedServer {

    /// What mistakes are likely to show at: see [#takeTurn].
    private record Standing(long term, String votedFor, RaftRole role, long committed) {}

    private final String name;
    private final Setup setup;
    private final AppliedEntries applied;
    private final SafetyProperties properties;
    private final SimulatedDisk disk;
    private final WaitingClients clients;
    private Raft raft;
    private boolean isUp = true;
    private long starts;
    private long clockMillis; // by this server's own clock
    private long lastMillis; // the virtual time at which it was set last
    private long lastApplied;
    private Standing standing = new Standing(0, "", RaftRole.FOLLOWER, 0);
    private boolean hasTurned;

    SimulatedServer(
            String name,
            Setup setup,
            ClientHistory history,
            AppliedEntries applied,
            SafetyProperties properties) {
        this.name = name;
        this.setup = setup;
        this.applied = applied;
        this.properties = properties;
        this.clients = new WaitingClients(history);
        this.disk = new SimulatedDisk(setup.firstVotersFor(name));
        this.raft = start();
    }

    private Raft start() {
        starts++;
        long seed = setup.seed() * 31 + name.hashCode() * 1009L + starts;
        return new Raft(name, disk.read(), setup.config(), new SplittableRandom(seed), clockMillis);
    }

    String name() {
        return name;
    }

    boolean isUp() {
        return isUp;
    }

    Raft raft() {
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
        properties.forget(name);
    }

    void restart(long millis) {
        isUp = true;
        clockMillis = clockAt(millis);
        lastMillis = millis;
        raft = start();
        restore(disk.read().snapshot());
    }

    private void restore(Snapshot snapshot) {
        applied.restore(name, snapshot);
        lastApplied = snapshot.lastIncludedIndex();
    }

    /// The timer runs out, however long that takes by this server's clock.
    void wake(long millis) {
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
        return Math.max(0, raft.wakeAtMillis() - clockAt(millis));
    }

    void takeSnapshot() {
        if (lastApplied > raft.log().snapshot().lastIncludedIndex()) {
            Snapshot snapshot = raft.snapshot(lastApplied, applied.state(lastApplied).toBytes());
            disk.compact(snapshot);
            raft.compact(snapshot);
        }
    }

    /// Does what Raft asks for. Returns the messages to be sent.
    List<OutgoingMessage> proceed() {
        List<OutgoingMessage> messages = new ArrayList<>();
        List<LogEntry> newEntries = new ArrayList<>();
        boolean isStored;
        do {
            Output output = raft.output();
            messages.addAll(output.messages());
            newEntries.addAll(output.entries());
            output.snapshot().ifPresent(this::restore);
            output.committed().forEach(this::apply);
            output.reads().forEach(clients::readable);
            isStored = store(output);
        } while (isStored);
        clients.answerReads(lastApplied, applied.state(lastApplied));
        properties.check(raft, newEntries);
        noteTurn();
        return messages;
    }

    /// Returns whether everything is on the disk, and Raft may have more to say because of that.
    private boolean store(Output output) {
        if (output.messagesOnceStored().isEmpty() && disk.wasGiven(output)) {
            return false;
        }
        boolean isInstant = setup.instantDisk() || (disk.isIdle() && disk.wasGiven(output));
        disk.write(output);
        if (isInstant) {
            raft.stored(disk.sync());
        }
        return isInstant;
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
