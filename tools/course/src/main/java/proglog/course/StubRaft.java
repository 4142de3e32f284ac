package proglog.course;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import proglog.LogUnavailableException;
import proglog.consensus.ClusterNode;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusStats;

/// What the stand-ins for Raft share. It rejects the calls that a check does not script.
public abstract class StubRaft implements Consensus<Long> {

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

    @Override
    public void close() {}

    private static LogUnavailableException notScripted() {
        return new LogUnavailableException("this check does not script this part of Raft");
    }
}
