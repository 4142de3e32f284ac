package mylog.node;

import io.grpc.Server;
import io.grpc.ServerBuilder;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import mylog.client.ClusterService;
import mylog.client.ProducerMachine;
import mylog.consensus.LogMachine;
import mylog.consensus.ReplicatedLog;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.course.Log;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;

/// A log, the Raft that appends to it, and the server in front of both. Thread-safe.
public final class Replica implements RunningNode {

    private final NodeConfig config;
    private final Log log;
    private final Consensus<Long> raft;
    private final Server server;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private Replica(NodeConfig config, Log log, Consensus<Long> raft, Server server) {
        this.config = config;
        this.log = log;
        this.raft = raft;
        this.server = server;
    }

    /// Starts Raft on `log`, and then a server of `builder`. If that fails, it closes `log`, too.
    public static Replica start(NodeConfig config, ServerBuilder<?> builder, Log log)
            throws IOException {
        Consensus<Long> raft = null;
        try {
            var machine = new ProducerMachine(new LogMachine(log));
            raft = config.engine().start(raftConfig(config), machine);
            builder.addService(new ClusterService(raft, new ReplicatedLog(raft, log)));
            return new Replica(config, log, raft, builder.build().start());
        } catch (IOException | RuntimeException failure) {
            try (log; // a failure to close is suppressed, so it cannot hide this one
                    var _ = raft) {
                throw failure;
            }
        }
    }

    // Two founders would be two clusters. Raft ignores the list once it has files.
    private static ConsensusConfig raftConfig(NodeConfig config) {
        return ConsensusConfig.of(config.self(), config.folder().resolve("raft"))
                .withFounders(config.isFounder() ? List.of(config.self()) : List.of());
    }

    public Consensus<Long> raft() {
        return raft;
    }

    @Override
    public CompletableFuture<String> failure() {
        return raft.failure();
    }

    @Override
    public void close() throws IOException {
        if (isClosed.getAndSet(true)) {
            return;
        }
        try (log;
                raft) { // the last resource is closed first
            handOver();
            drain();
        }
    }

    // Spares the cluster the election timeout. If no voter takes over, the election will do.
    private void handOver() {
        for (ClusterNode voter : raft.nodes()) {
            try {
                if (raft.leadership().isSelf() && !voter.equals(config.self())) {
                    raft.transferLeadership(voter.name()).join();
                }
            } catch (CompletionException failure) {
                System.err.println(voter.name() + " has not taken over: " + failure.getCause());
            }
        }
    }

    // A consumer's stream never ends by itself, so the wait needs its limit.
    private void drain() {
        try {
            server.shutdown().awaitTermination(config.grace().toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            server.shutdownNow();
        }
    }
}
