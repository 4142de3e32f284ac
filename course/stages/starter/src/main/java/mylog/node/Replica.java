package mylog.node;

import io.grpc.ServerBuilder;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import proglog.consensus.Consensus;
import proglog.course.Log;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;

/// A log, the Raft that appends to it, and the server in front of both. [Node] runs one.
/// Thread-safe.
public final class Replica implements RunningNode {

    /// Starts Raft on `log`, and then a gRPC server built from `builder`. If that fails, it closes
    /// `log`, too.
    public static Replica start(NodeConfig config, ServerBuilder<?> builder, Log log)
            throws IOException {
        throw new UnsupportedOperationException("stage node");
    }

    /// The Raft instance that `start` created.
    public Consensus<Long> raft() {
        throw new UnsupportedOperationException("stage node");
    }

    /// Raft's own `failure()`.
    @Override
    public CompletableFuture<String> failure() {
        throw new UnsupportedOperationException("stage node");
    }

    /// Stage node: stop all three parts.
    ///
    /// Stage failover: shut down gracefully. Transfer leadership first, and let the calls in flight
    /// finish.
    @Override
    public void close() throws IOException {
        throw new UnsupportedOperationException("stage node");
    }
}
