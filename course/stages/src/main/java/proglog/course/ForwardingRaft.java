package proglog.course;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusStats;
import proglog.consensus.Leadership;

/// Passes every call on to another Raft. A subclass overrides the calls that it changes. For many
/// threads.
public abstract class ForwardingRaft<R> implements Consensus<R> {

    private final Consensus<R> engine;

    protected ForwardingRaft(Consensus<R> engine) {
        this.engine = engine;
    }

    @Override
    public void close() {
        engine.close();
    }

    @Override
    public CompletableFuture<R> propose(long term, Bytes command) {
        return engine.propose(term, command);
    }

    @Override
    public CompletableFuture<Void> barrier() {
        return engine.barrier();
    }

    @Override
    public Leadership leadership() {
        return engine.leadership();
    }

    @Override
    public Registration listen(Consumer<Leadership> listener) {
        return engine.listen(listener);
    }

    @Override
    public Registration watchNodes(Runnable listener) {
        return engine.watchNodes(listener);
    }

    @Override
    public ClusterNode awaitLeader(Duration timeout) {
        return engine.awaitLeader(timeout);
    }

    @Override
    public List<ClusterNode> nodes() {
        return engine.nodes();
    }

    @Override
    public boolean hasVote(ClusterNode node) {
        return engine.hasVote(node);
    }

    @Override
    public CompletableFuture<Void> addVoter(ClusterNode node) {
        return engine.addVoter(node);
    }

    @Override
    public CompletableFuture<Void> removeVoter(String name) {
        return engine.removeVoter(name);
    }

    @Override
    public CompletableFuture<Void> transferLeadership(String name) {
        return engine.transferLeadership(name);
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        return engine.snapshot();
    }

    @Override
    public ConsensusStats stats() {
        return engine.stats();
    }

    @Override
    public CompletableFuture<String> failure() {
        return engine.failure();
    }

    @Override
    public Optional<String> obstacle() {
        return engine.obstacle();
    }

    @Override
    public Optional<CommandLog> commands() {
        return engine.commands();
    }
}
