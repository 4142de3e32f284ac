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
import proglog.Bytes;
import proglog.OutcomeUnknownException;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Leadership;
import proglog.consensus.StateMachine;
import proglog.course.StubRaft;

/// A leader whose proposals wait until the exam commits or loses them. The node may call it from
/// any thread, and the exam from one.
final class GatedRaft extends StubRaft {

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
        super(config.self().name());
        this.config = config;
        this.machine = machine;
        learn(List.of(config.self())).join();
        lead(2);
    }

    void lead(long term) {
        learn(new Leadership(term, Optional.of(config.self()), true)).join();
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
        return apply(machine, commands.size(), command);
    }

    @Override
    protected CompletableFuture<Long> replicate(Bytes command) {
        Proposal proposal = new Proposal(command, new CompletableFuture<>());
        waiting.add(proposal);
        return proposal.result();
    }

    @Override
    protected CompletableFuture<Void> confirm() {
        return CompletableFuture.allOf(); // it applies each command as it commits it
    }
}
