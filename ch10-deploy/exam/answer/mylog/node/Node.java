package mylog.node;

import io.grpc.netty.NettyServerBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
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

    // The price: a leader that stalls for this long, on a slow disk or a busy machine, is deposed.
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(400);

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
        builder.executor(Thread::startVirtualThread); // a waiting call then costs no system thread
        Log log = FileLog.open(config.folder().resolve("log"), SEGMENT_BYTES);
        Replica replica = Replica.start(impatient(config), builder, new BufferedLog(log));
        try {
            return new Node(config, replica);
        } catch (IOException | RuntimeException failure) {
            try (replica) {
                throw failure;
            }
        }
    }

    private static NodeConfig impatient(NodeConfig config) {
        return new NodeConfig(
                config.self(),
                config.folder(),
                config.isFounder(),
                config.gossipPort(),
                config.seeds(),
                config.grace(),
                (raft, machine) ->
                        config.engine().start(raft.withElectionTimeout(ELECTION_TIMEOUT), machine));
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
