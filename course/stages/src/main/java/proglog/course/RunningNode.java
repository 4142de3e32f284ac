package proglog.course;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/// One node of a cluster, with all its parts. For many threads.
public interface RunningNode extends Closeable {

    /// Starts nodes.
    @FunctionalInterface
    interface Starter {

        /// Returns when the node listens, without waiting for a leader. If it throws, nothing is
        /// left open.
        RunningNode start(NodeConfig config) throws IOException;
    }

    /// Completes with the reason when the node's Raft has stopped for good.
    CompletableFuture<String> failure();

    /// Stops all parts, and frees the ports. Closing again does nothing.
    @Override
    void close() throws IOException;
}
