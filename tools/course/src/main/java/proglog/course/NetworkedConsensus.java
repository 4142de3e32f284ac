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
import proglog.consensus.PeerNetwork;

/// An engine that closes its network with itself. For many threads.
record NetworkedConsensus<R>(Consensus<R> engine, PeerNetwork network) implements Consensus<R> {

    @Override
    public void close() {
        network.close();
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

    // After a restart an engine knows its voters before it has read their addresses for clients.
    // A reader's server would hand out the empty address, so such a voter is left out until then.
    @Override
    public List<ClusterNode> nodes() {
        return engine.nodes().stream().filter(node -> !node.rpcAddress().isEmpty()).toList();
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
