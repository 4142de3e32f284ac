package mylog.node;

import io.opentelemetry.api.OpenTelemetry;
import java.util.concurrent.CompletableFuture;
import proglog.Bytes;
import proglog.consensus.Consensus;
import proglog.course.ForwardingRaft;
import proglog.course.NodeConfig;

/// Wraps a Raft, so that each command carries its proposer's trace context to every node.
/// Thread-safe.
public final class TracedRaft extends ForwardingRaft<Long> {

    private TracedRaft(Consensus<Long> raft) {
        super(raft);
    }

    /// Wraps `engine` with tracing. The returned engine wraps the state machine in one that traces
    /// `apply`, starts `engine` with it, and wraps the resulting Raft in a `TracedRaft`.
    public static NodeConfig.Engine around(NodeConfig.Engine engine, OpenTelemetry telemetry) {
        throw new UnsupportedOperationException("stage cluster-trace");
    }

    @Override
    public CompletableFuture<Long> propose(long term, Bytes command) {
        throw new UnsupportedOperationException("stage cluster-trace");
    }
}
