package mylog.node;

import io.opentelemetry.api.OpenTelemetry;
import java.util.concurrent.CompletableFuture;
import proglog.Bytes;
import proglog.consensus.Consensus;
import proglog.course.ForwardingRaft;
import proglog.course.NodeConfig;

/// A Raft whose commands carry the trace of their proposer to every node. Thread-safe.
public final class TracedRaft extends ForwardingRaft<Long> {

    private TracedRaft(Consensus<Long> raft) {
        super(raft);
    }

    /// An engine that starts `engine` below a tracing machine, and returns a `TracedRaft` around
    /// it.
    public static NodeConfig.Engine around(NodeConfig.Engine engine, OpenTelemetry telemetry) {
        throw new UnsupportedOperationException("stage cluster-trace");
    }

    @Override
    public CompletableFuture<Long> propose(long term, Bytes command) {
        throw new UnsupportedOperationException("stage cluster-trace");
    }
}
