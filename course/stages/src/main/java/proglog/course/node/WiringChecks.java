package proglog.course.node;

import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.course.ListLog;
import proglog.course.NodeConfig;
import proglog.course.ReadersClass;
import proglog.course.RunningNode;

/// Stage node: one node opens its parts, serves, and closes them. [Lives] has the rules.
public abstract class WiringChecks extends NodeChecks {

    @Test
    void servesTheLogAndStops() {
        var lives = new Lives(this, "a");
        lives.start(lives.a, false);
        lives.append(lives.a, false);
        lives.append(lives.a, true);
        lives.read(lives.a, 0);
        lives.stop(lives.a, false);
    }

    @Test
    void servesWhileManyAppendsWait() throws IOException {
        leader().serveAmongManyAppends();
    }

    // The reader's own log may go on working after close, and so hide the order.
    @Test
    void closesTheLogAfterRaft() throws IOException {
        String advice = "Replica.start serves the log that it is handed, and close stops it.";
        cluster.step("each node is a Replica on a log that rejects calls after close");
        try {
            lead(node("a", WiringChecks::replica), List.of()).produce(1, "one", advice);
        } catch (UnsupportedOperationException _) {
            return; // a Node that does without Replica has only the other checks
        }
        WatchedNode b = node("b", WiringChecks::replica);
        try (var _ = new ServerSocket(b.rpcSocket().getPort(), 1, Layout.HOST)) {
            cluster.step("another program has the port of b");
            b.start(false);
        } catch (RuntimeException _) {
            b.requireLogOutlivedRaft();
            cluster.step("the start fails, and the port becomes free");
        }
        b.start(false);
        b.close(advice);
        b.requireLogOutlivedRaft();
    }

    private static RunningNode replica(NodeConfig config) throws IOException {
        Files.createDirectories(config.folder()); // as FileLog.open does
        var builder = NettyServerBuilder.forAddress(config.rpcSocket());
        return new ReadersClass("node.Replica")
                .call(RunningNode.class, "start", config, builder, new ListLog());
    }

    @Test
    void leavesNothingOpenAndFindsItsFilesAgain() {
        new Lives(this, "a").tour();
    }

    @Test
    void startsServesAndStopsInAnyOrder() {
        Lives.check(this, 6, Lives.WITHOUT_GOSSIP);
    }
}
