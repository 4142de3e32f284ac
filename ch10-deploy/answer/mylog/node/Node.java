package mylog.node;

import io.grpc.netty.NettyServerBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import mylog.storage.FileLog;
import proglog.course.GossipNode;
import proglog.course.Log;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;
import proglog.course.node.Roster;

/// One node of a cluster on this machine: a [Replica] that finds the others. Thread-safe.
public final class Node implements RunningNode {

    private static final int SEGMENT_BYTES = 16 * 1024 * 1024;

    private final Replica replica;
    private final GossipNode gossip;
    private final Closeable admission;

    private Node(NodeConfig config, Replica replica) throws IOException {
        this.replica = replica;
        String tag = Admission.tag(config.self());
        // After stage udp, your Gossip can take the place of Roster.
        gossip = Roster.start(config.self().name(), config.gossipPort(), config.seeds(), tag);
        admission = Admission.start(replica.raft(), gossip);
    }

    public static Node start(NodeConfig config) throws IOException {
        var builder = NettyServerBuilder.forAddress(config.rpcSocket());
        Log log = FileLog.open(config.folder().resolve("log"), SEGMENT_BYTES);
        Replica replica = Replica.start(config, builder, log);
        try {
            return new Node(config, replica);
        } catch (IOException | RuntimeException failure) {
            try (replica) {
                throw failure;
            }
        }
    }

    @Override
    public CompletableFuture<String> failure() {
        return replica.failure();
    }

    @Override
    public void close() throws IOException {
        try (replica;
                gossip) {
            admission.close();
        }
    }
}
