package proglog.consensus;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import proglog.Bytes;

/// A consensus for which a test sets the stats, and the results of transfers. For many threads.
public final class ReportedConsensus implements Consensus<Integer> {

    private final ScriptedConsensus<Integer> scripted =
            ScriptedConsensus.of(ScriptedConsensus.SELF);
    private final UnaryOperator<CompletableFuture<Void>> transfer;
    private final List<String> successors = new CopyOnWriteArrayList<>();
    private volatile ConsensusStats stats =
            stats(ConsensusStats.Role.FOLLOWER, Map.of()); // by tests

    private ReportedConsensus(UnaryOperator<CompletableFuture<Void>> transfer) {
        this.transfer = transfer;
    }

    /// A consensus whose leadership is never transferred.
    public static ReportedConsensus open() {
        return new ReportedConsensus(UnaryOperator.identity());
    }

    /// One whose leadership is taken over as `transfer` says, which is given a future to complete
    /// or to replace.
    public static ReportedConsensus open(UnaryOperator<CompletableFuture<Void>> transfer) {
        return new ReportedConsensus(transfer);
    }

    public static ConsensusStats stats(ConsensusStats.Role role, Map<String, Long> lag) {
        return new ConsensusStats(role, 4, 30, 20, 1, 31, 10, lag);
    }

    /// Makes it the leader, with this lag of the followers.
    public void lead(Map<String, Long> lag) {
        report(stats(ConsensusStats.Role.LEADER, lag));
        scripted.lead(4);
    }

    /// Sets its stats.
    public void report(ConsensusStats now) {
        stats = now;
    }

    /// The nodes that were asked to take over, in order.
    public List<String> successors() {
        return List.copyOf(successors);
    }

    @Override
    public CompletableFuture<Void> transferLeadership(String name) {
        successors.add(name);
        return transfer.apply(new CompletableFuture<>());
    }

    @Override
    public ConsensusStats stats() {
        return stats;
    }

    @Override
    public CompletableFuture<Integer> propose(long term, Bytes command) {
        return scripted.propose(term, command);
    }

    @Override
    public CompletableFuture<Void> barrier() {
        return scripted.barrier();
    }

    @Override
    public Leadership leadership() {
        return scripted.leadership();
    }

    @Override
    public Registration listen(Consumer<Leadership> listener) {
        return scripted.listen(listener);
    }

    @Override
    public Registration watchNodes(Runnable listener) {
        return scripted.watchNodes(listener);
    }

    @Override
    public ClusterNode awaitLeader(Duration timeout) {
        return scripted.awaitLeader(timeout);
    }

    @Override
    public List<ClusterNode> nodes() {
        return scripted.nodes();
    }

    @Override
    public CompletableFuture<Void> addVoter(ClusterNode node) {
        return scripted.addVoter(node);
    }

    @Override
    public CompletableFuture<Void> removeVoter(String name) {
        return scripted.removeVoter(name);
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        return scripted.snapshot();
    }

    @Override
    public Optional<CommandLog> commands() {
        return scripted.commands();
    }

    @Override
    public void close() {
        scripted.close();
    }
}
