package mylog.node;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;

/// One node of the cluster. Thread-safe. The lesson is `ch10-deploy/README.md`.
public final class Node implements RunningNode {

    /// Stage node: open the log, and start a [Replica] on it.
    ///
    /// Stage three-nodes: also discover the other nodes, and add them as voters.
    public static Node start(NodeConfig config) throws IOException {
        throw new UnsupportedOperationException("stage node");
    }

    /// The replica's `failure()`.
    @Override
    public CompletableFuture<String> failure() {
        throw new UnsupportedOperationException("stage node");
    }

    /// Stops all parts.
    @Override
    public void close() throws IOException {
        throw new UnsupportedOperationException("stage node");
    }
}
