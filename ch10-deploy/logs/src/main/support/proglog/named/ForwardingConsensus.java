package proglog.named;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import proglog.consensus.ClusterNode;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusStats;
import proglog.consensus.Leadership;

/// Passes all calls to another consensus, for a subclass that changes one. For many threads.
abstract class ForwardingConsensus<R> implements Consensus<R> {

    private final Consensus<R> other;

    ForwardingConsensus(Consensus<R> other) {
        this.other = other;
    }

    @Override
    public CompletableFuture<Void> barrier() {
        return other.barrier();
    }

    @Override
    public Leadership leadership() {
        return other.leadership();
    }

    @Override
    public Registration listen(Consumer<Leadership> listener) {
        return other.listen(listener);
    }

    @Override
    public Registration watchNodes(Runnable listener) {
        return other.watchNodes(listener);
    }

    @Override
    public ClusterNode awaitLeader(Duration timeout) {
        return other.awaitLeader(timeout);
    }

    @Override
    public List<ClusterNode> nodes() {
        return other.nodes();
    }

    @Override
    public boolean hasVote(ClusterNode node) {
        return other.hasVote(node);
    }

    @Override
    public CompletableFuture<Void> addVoter(ClusterNode node) {
        return other.addVoter(node);
    }

    @Override
    public CompletableFuture<Void> removeVoter(String name) {
        return other.removeVoter(name);
    }

    @Override
    public CompletableFuture<Void> transferLeadership(String name) {
        return other.transferLeadership(name);
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        return other.snapshot();
    }

    @Override
    public ConsensusStats stats() {
        return other.stats();
    }

    @Override
    public CompletableFuture<String> failure() {
        return other.failure();
    }

    @Override
    public Optional<String> obstacle() {
        return other.obstacle();
    }

    @Override
    public Optional<CommandLog> commands() {
        return other.commands();
    }

    @Override
    public void close() {
        other.close();
    }
}
