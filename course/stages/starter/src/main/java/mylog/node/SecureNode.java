package mylog.node;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import proglog.consensus.Consensus;
import proglog.course.NodeConfig;
import proglog.course.node.PodConfig;
import proglog.course.node.ProbedNode;

/// A [Replica] with TLS, an ACL, telemetry and health probes. Thread-safe.
public final class SecureNode implements ProbedNode {

    public static SecureNode start(NodeConfig config, PodConfig pod) throws IOException {
        throw new UnsupportedOperationException("stage secure-node");
    }

    @Override
    public Consensus<Long> raft() {
        throw new UnsupportedOperationException("stage secure-node");
    }

    @Override
    public boolean isLive() {
        throw new UnsupportedOperationException("stage health");
    }

    @Override
    public boolean isReady() throws InterruptedException {
        throw new UnsupportedOperationException("stage health");
    }

    @Override
    public CompletableFuture<String> failure() {
        throw new UnsupportedOperationException("stage secure-node");
    }

    @Override
    public void close() throws IOException {
        throw new UnsupportedOperationException("stage secure-node");
    }
}
