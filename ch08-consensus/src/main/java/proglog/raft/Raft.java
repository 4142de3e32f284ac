package proglog.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import proglog.Bytes;

/// One server's part in Raft: a state machine without threads, sockets, clocks or files. Not
/// thread-safe.
///
/// A program feeds events to the state machine, and then asks [#output] what to do:
///
/// ```text
///   tick, receive, propose, read, stored ... ──▶ Raft ──▶ output
/// ```
///
/// Any number of inputs may share one output: then many proposals take one message to each follower
/// and one write to the disk.
public final class Raft implements RaftCore {

    private final ServerState state;
    private final ServerRules rules;
    private long lastApplied; // index of highest log entry applied to state machine

    /// A server that has just started.
    ///
    /// @param stored what the server found on its disk
    /// @param nowMillis the time, from a monotonic clock
    public Raft(
            String id,
            PersistentState stored,
            RaftConfig config,
            RandomGenerator random,
            long nowMillis) {
        ElectionTimer timer = new ElectionTimer(config.electionTimeoutMillis(), random, nowMillis);
        this.state = new ServerState(id, stored, config, timer);
        this.rules = new ServerRules(state);
        this.lastApplied = stored.snapshot().lastIncludedIndex();
    }

    /// Advances the clock. Call this at [#wakeAtMillis], and before any other input.
    @Override
    public void tick(long nowMillis) {
        state.timer().advanceTo(nowMillis);
        if (rules.role() instanceof Leading leading) {
            if (leading.mayGoOn()) {
                leading.tick();
            } else {
                rules.becomeFollower();
            }
        } else if (state.timer().hasElapsed()) {
            rules.electionTimeout();
        }
    }

    @Override
    public long wakeAtMillis() {
        return rules.role() instanceof Leading leading
                ? leading.leader().calls().heartbeatMillis()
                : state.timer().deadlineMillis();
    }

    @Override
    public void receive(Message message) {
        CallNumbers.received(message, state.currentTerm())
                .filter(rules.role()::heeds)
                .ifPresent(rules::receive);
    }

    /// Appends a command if this server is the leader, and returns its index. The command takes
    /// effect if and only if the entry that is committed at that index has the current term.
    @Override
    public OptionalLong propose(Bytes command) {
        return rules.role() instanceof Leading leading && leading.takesProposals()
                ? OptionalLong.of(leading.leader().append(new LogEntry.Command(command)))
                : OptionalLong.empty();
    }

    /// Begins a linearizable read, and returns whether a leader is known. The read completes when
    /// [Output#reads] contains its number, which may never happen if messages are lost.
    @Override
    public boolean read(long read) {
        if (state.leaderId().equals(ServerState.NOBODY)) {
            return false;
        }
        state.send(state.leaderId(), new ReadIndex(state.currentTerm(), state.id(), read));
        return true;
    }

    /// The server becomes a voter when it has caught up.
    @Override
    public boolean addVoter(String server) {
        return rules.role() instanceof Leading leading && leading.change().add(server);
    }

    /// The server may be this one.
    @Override
    public boolean removeVoter(String server) {
        return rules.role() instanceof Leading leading && leading.change().remove(server);
    }

    @Override
    public boolean transferLeadership(String server) {
        return rules.role() instanceof Leading leading && leading.transferTo(server);
    }

    /// A snapshot of the state machine, whose state after the entry at `index` is `data`. Once it
    /// is stored, call [#compact].
    @Override
    public Snapshot snapshot(long index, Bytes data) {
        EntryLog log = state.log();
        return new Snapshot(index, log.termAt(index), log.votersAt(index), data);
    }

    /// Discards the entries that `snapshot` covers. The snapshot must be durable.
    @Override
    public void compact(Snapshot snapshot) {
        if (snapshot.lastIncludedIndex() > state.log().snapshot().lastIncludedIndex()) {
            state.log().compact(snapshot);
        }
    }

    /// What the program must do as a result of all inputs since the last call.
    @Override
    public Output output() {
        List<OutgoingMessage> messages = new ArrayList<>(messagesToOthers());
        if (rules.role() instanceof Leading leading) {
            leading.proceed();
            messages.addAll(messagesToOthers());
        }
        Optional<Snapshot> installed = rules.takeInstalledSnapshot();
        installed.ifPresent(snapshot -> lastApplied = snapshot.lastIncludedIndex());
        return new Output(
                state.currentTerm(),
                state.votedFor(),
                installed,
                state.log().takeUnsaved(),
                messages,
                committed(),
                rules.takeReads(),
                state.takeMessagesOnceStored());
    }

    /// Reports that all writes of `output`, and of every earlier output, are durable.
    @Override
    public void stored(Output output) {
        output.messagesOnceStored().forEach(message -> state.send(message.to(), message.message()));
    }

    // A server sends messages to itself, so its own vote and disk count like any other server's.
    private List<OutgoingMessage> messagesToOthers() {
        List<OutgoingMessage> others = new ArrayList<>();
        List<OutgoingMessage> next = state.takeMessages();
        while (!next.isEmpty()) {
            for (OutgoingMessage message : next) {
                if (message.to().equals(state.id())) {
                    rules.receive(message.message());
                } else {
                    others.add(
                            new OutgoingMessage(message.to(), CallNumbers.sent(message.message())));
                }
            }
            next = state.takeMessages();
        }
        return others;
    }

    // If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine
    // (§5.3)
    private List<LogEntry> committed() {
        List<LogEntry> committed = new ArrayList<>();
        while (state.commitIndex() > lastApplied) {
            lastApplied++;
            committed.add(state.log().get(lastApplied));
        }
        return committed;
    }

    @Override
    public String id() {
        return state.id();
    }

    @Override
    public RaftRole role() {
        return switch (rules.role()) {
            case Follower _ -> RaftRole.FOLLOWER;
            case PreCandidate _ -> RaftRole.PRE_CANDIDATE;
            case Candidate _ -> RaftRole.CANDIDATE;
            case Leading _ -> RaftRole.LEADER;
        };
    }

    @Override
    public long currentTerm() {
        return state.currentTerm();
    }

    @Override
    public String votedFor() {
        return state.votedFor();
    }

    @Override
    public String leaderId() {
        return state.leaderId();
    }

    @Override
    public long commitIndex() {
        return state.commitIndex();
    }

    @Override
    public Map<String, Long> matchIndexes() {
        return rules.role() instanceof Leading leading ? leading.leader().matchIndexes() : Map.of();
    }

    @Override
    public EntryLog log() {
        return state.log();
    }
}
