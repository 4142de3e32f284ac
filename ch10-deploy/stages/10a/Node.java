package mylog.node;

import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import mylog.storage.FileLog;
import proglog.course.Log;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;

/// One node of a cluster on this machine. Thread-safe.
public final class Node implements RunningNode {

    private static final int SEGMENT_BYTES = 16 * 1024 * 1024;

    private final Replica replica;

    private Node(Replica replica) {
        this.replica = replica;
    }

    public static Node start(NodeConfig config) throws IOException {
        var builder = NettyServerBuilder.forAddress(config.rpcSocket());
        Log log = FileLog.open(config.folder().resolve("log"), SEGMENT_BYTES);
        return new Node(Replica.start(config, builder, log));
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
