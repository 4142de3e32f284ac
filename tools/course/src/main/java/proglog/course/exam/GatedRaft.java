package proglog.course.exam;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.ClusterNode;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.ConsensusStats;
import proglog.consensus.Leadership;
import proglog.consensus.NotLeaderException;
import proglog.consensus.StateMachine;

/// A leader whose proposals wait until the exam commits or loses them. The node may call it from
/// any thread, and the exam from one.
final class GatedRaft implements Consensus<Long> {

    /// What Raft has on its own disk.
    ///
    /// @param covered how many of the commands the snapshot covers; 0 if there is no snapshot
    record Stored(List<Bytes> commands, int covered, Bytes snapshot) {
        static final Stored NOTHING = new Stored(List.of(), 0, Bytes.EMPTY);
    }

    private record Proposal(Bytes command, CompletableFuture<Long> result) {}

    private final ConsensusConfig config;
    private final StateMachine<Long> machine;
    private final Queue<Proposal> waiting = new ConcurrentLinkedQueue<>();
    private final List<Bytes> commands = new ArrayList<>();
    private int covered;
    private Bytes snapshot = Bytes.EMPTY;

    GatedRaft(ConsensusConfig config, StateMachine<Long> machine) {
        this.config = config;
        this.machine = machine;
    }

    Duration electionTimeout() {
        return config.electionTimeout();
    }

    /// Restores the snapshot, and applies the commands after it.
    void recover(Stored stored) throws IOException {
        covered = stored.covered();
        snapshot = stored.snapshot();
        commands.addAll(stored.commands().subList(0, covered));
        if (covered > 0) {
            machine.restore(new ByteArrayInputStream(snapshot.toByteArray()));
        }
        stored.commands().stream().skip(covered).forEach(this::apply);
    }

    Stored stored() {
        return new Stored(List.copyOf(commands), covered, snapshot);
    }

    void takeSnapshot() throws IOException {
        var state = new ByteArrayOutputStream();
        machine.snapshot(state);
        covered = commands.size();
        snapshot = Bytes.wrap(state.toByteArray());
    }

    int committed() {
        return commands.size();
    }

    boolean hasProposal() {
        return !waiting.isEmpty();
    }

    /// Commits the oldest proposal.
    void commit() {
        Proposal next = waiting.remove();
        next.result().complete(apply(next.command()));
    }

    /// Fails the oldest proposal, as if another leader had overwritten its entry.
    void lose() {
        waiting.remove()
                .result()
                .completeExceptionally(
                        new OutcomeUnknownException("the entry was not committed in time"));
    }

    private Long apply(Bytes command) {
        commands.add(command);
        return machine.apply(2L * commands.size(), command); // real indexes have gaps, too
    }

    @Override
    public CompletableFuture<Long> propose(long term, Bytes command) {
        if (command.isEmpty() || command.byteAt(0) < 0) {
            throw new IllegalArgumentException("a command must begin with a byte from 0 to 127");
        }
        if (term != leadership().term()) {
            return CompletableFuture.failedFuture(
                    new NotLeaderException(config.self().name(), leadership().leader()));
        }
        Proposal proposal = new Proposal(command, new CompletableFuture<>());
        waiting.add(proposal);
        return proposal.result();
    }

    @Override
    public CompletableFuture<Void> barrier() {
        return CompletableFuture.allOf(); // it applies each command as it commits it
    }

    @Override
    public Leadership leadership() {
        return new Leadership(2, Optional.of(config.self()), true);
    }

    @Override
    public Registration listen(Consumer<Leadership> listener) {
        listener.accept(leadership());
        return () -> {};
    }

    @Override
    public List<ClusterNode> nodes() {
        return List.of(config.self());
    }

    @Override
    public Registration watchNodes(Runnable listener) {
        listener.run();
        return () -> {};
    }

    @Override
    public ClusterNode awaitLeader(Duration timeout) {
        return leadership().leader().orElseThrow(() -> new LogUnavailableException("no leader"));
    }

    @Override
    public CompletableFuture<Void> addVoter(ClusterNode node) {
        return CompletableFuture.failedFuture(notScripted());
    }

    @Override
    public CompletableFuture<Void> removeVoter(String name) {
        return CompletableFuture.failedFuture(notScripted());
    }

    @Override
    public CompletableFuture<Void> transferLeadership(String name) {
        return CompletableFuture.failedFuture(notScripted());
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        return CompletableFuture.failedFuture(notScripted());
    }

    @Override
    public ConsensusStats stats() {
        throw notScripted();
    }

    @Override
    public Optional<CommandLog> commands() {
        return Optional.empty();
    }

    private static LogUnavailableException notScripted() {
        return new LogUnavailableException("the exam does not script this part of Raft");
    }

    @Override
    public void close() {
        while (hasProposal()) {
            lose();
        }
    }
}
