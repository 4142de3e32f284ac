package mylog.node;

import io.grpc.netty.NettyServerBuilder;
import io.opentelemetry.instrumentation.grpc.v1_6.GrpcTelemetry;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import mylog.observability.ObservedLog;
import mylog.security.AccessList;
import mylog.security.Tls;
import mylog.storage.FileLog;
import proglog.consensus.Consensus;
import proglog.course.Log;
import proglog.course.NodeConfig;
import proglog.course.node.PodConfig;
import proglog.course.node.ProbedNode;

/// A [Replica] for a network: with TLS, an ACL and telemetry. Thread-safe.
public final class SecureNode implements ProbedNode {

    private static final int SEGMENT_BYTES = 16 * 1024 * 1024;

    private final Replica replica;

    private SecureNode(Replica replica) {
        this.replica = replica;
    }

    public static SecureNode start(NodeConfig config, PodConfig pod) throws IOException {
        // A wrong certificate or ACL throws here, before anything is open.
        var builder =
                NettyServerBuilder.forAddress(pod.listen(), Tls.forServer(pod.certs()))
                        .intercept(AccessList.parse(pod.acl()))
                        // The last interceptor runs first, so denied calls are traced, too.
                        .intercept(GrpcTelemetry.create(pod.telemetry()).createServerInterceptor());
        Log files = FileLog.open(config.folder().resolve("log"), SEGMENT_BYTES);
        Log log = new ObservedLog(files, pod.telemetry());
        return new SecureNode(Replica.start(config, builder, log));
    }

    @Override
    public Consensus<Long> raft() {
        return replica.raft();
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
        return replica.failure();
    }

    @Override
    public void close() throws IOException {
        replica.close();
    }
}
