package proglog.course.consensus;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.consensus.Leadership;
import proglog.consensus.StateMachine;
import proglog.course.StubRaft;

/// Stands in for Raft on a node that leads: a check says what comes of each proposal. For many
/// threads.
final class ScriptedRaft extends StubRaft {

    private static final ClusterNode SELF = new ClusterNode("a", "127.0.0.1:1", "127.0.0.1:2");

    private final BiFunction<ScriptedRaft, Bytes, CompletableFuture<Long>> outcome;
    private final List<Bytes> proposed = new CopyOnWriteArrayList<>();

    private volatile Runnable onClose = () -> {};
    private volatile Supplier<CompletableFuture<Void>> barriers =
            () -> CompletableFuture.completedFuture(null);

    ScriptedRaft(Function<Bytes, CompletableFuture<Long>> outcome) {
        this((_, command) -> outcome.apply(command));
    }

    private ScriptedRaft(BiFunction<ScriptedRaft, Bytes, CompletableFuture<Long>> outcome) {
        super(SELF.name());
        this.outcome = outcome;
        learn(List.of(SELF)).join();
        enterTerm(1);
    }

    /// A Raft that commits each command at once.
    static ScriptedRaft applying(StateMachine<Long> machine) {
        return new ScriptedRaft((raft, command) ->
                CompletableFuture.completedFuture(
                        raft.apply(machine, raft.proposed.size(), command)));
    }

    void enterTerm(long later) {
        learn(new Leadership(later, Optional.of(SELF), true)).join();
    }

    void onBarrier(Supplier<CompletableFuture<Void>> outcome) {
        barriers = outcome;
    }

    void onClose(Runnable action) {
        onClose = action;
    }

    /// The commands that were proposed in the current term.
    List<Bytes> proposed() {
        return proposed;
    }

    @Override
    protected CompletableFuture<Long> replicate(Bytes command) {
        proposed.add(command);
        return outcome.apply(this, command);
    }

    @Override
    protected CompletableFuture<Void> confirm() {
        return barriers.get();
    }

    @Override
    public void close() {
        onClose.run();
        super.close();
    }
}
