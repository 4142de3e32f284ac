package proglog.course.consensus;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusStats;
import proglog.consensus.Leadership;
import proglog.consensus.NotLeaderException;
import proglog.course.StubRaft;

/// Stands in for Raft on a node that leads: a check says what comes of each proposal. For many
/// threads.
final class ScriptedRaft extends StubRaft {

    private static final ClusterNode SELF = new ClusterNode("a", "127.0.0.1:1", "127.0.0.1:2");

    private final Function<Bytes, CompletableFuture<Long>> outcome;
    private final List<Bytes> proposed = new CopyOnWriteArrayList<>();
    private final List<Consumer<Leadership>> listeners = new CopyOnWriteArrayList<>();
    private volatile Runnable onClose = () -> {};
    private volatile Supplier<CompletableFuture<Void>> barriers =
            () -> CompletableFuture.completedFuture(null);
    private volatile long term = 1;

    ScriptedRaft(Function<Bytes, CompletableFuture<Long>> outcome) {
        this.outcome = outcome;
    }

    void enterTerm(long later) {
        term = later;
        listeners.forEach(listener -> listener.accept(leadership()));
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
    public CompletableFuture<Long> propose(long inTerm, Bytes command) {
        if (inTerm != term) {
            return CompletableFuture.failedFuture(new NotLeaderException("a", Optional.empty()));
        }
        proposed.add(command);
        return outcome.apply(command);
    }

    @Override
    public Leadership leadership() {
        return new Leadership(term, Optional.of(SELF), true);
    }

    @Override
    public Registration listen(Consumer<Leadership> listener) {
        listeners.add(listener);
        listener.accept(leadership());
        return () -> listeners.remove(listener);
    }

    @Override
    public CompletableFuture<Void> barrier() {
        return barriers.get();
    }

    @Override
    public List<ClusterNode> nodes() {
        return List.of(SELF);
    }

    @Override
    public ConsensusStats stats() {
        return new ConsensusStats(ConsensusStats.Role.LEADER, term, 0, 0, 0, 0, 0, Map.of());
    }

    @Override
    public void close() {
        onClose.run();
    }
}
