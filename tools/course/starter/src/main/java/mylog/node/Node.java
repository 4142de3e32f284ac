package mylog.node;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;

/// One node of the cluster. Thread-safe. The lesson is `ch10-deploy/README.md`.
public final class Node implements RunningNode {

    /// Stage 10a: open the log, and start a [Replica] on it.
    ///
    /// Stage 10b: also start a `Roster`, and a thread that calls [Admission#admit].
    public static Node start(NodeConfig config) throws IOException {
        throw new UnsupportedOperationException("stage node");
    }

    /// The replica's `failure()`.
    @Override
    public CompletableFuture<String> failure() {
        throw new UnsupportedOperationException("stage node");
    }

    /// Closes the parts in the reverse order of their start.
    @Override
    public void close() throws IOException {
        throw new UnsupportedOperationException("stage node");
    }
}
