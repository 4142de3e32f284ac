package proglog.course.node;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.course.Checks;
import proglog.course.Engines;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;
import proglog.course.seeds.Seeds;

/// What the checks of the stages share: the reader's nodes, which end with the check.
@Checks
abstract class NodeChecks {

    // Each run starts real servers.
    private static final int SHRINKING_RUNS = 20;

    FakeCluster cluster = new FakeCluster();
    ChannelCredentials credentials = InsecureChannelCredentials.create(); // of the nodes' client

    private final List<WatchedNode> nodes = new ArrayList<>();
    private Iterator<ClusterNode> free = Collections.emptyIterator();
    private Path folder = Path.of("");
    private int runs;

    /// Starts the reader's node.
    protected abstract RunningNode start(NodeConfig config) throws IOException;

    @BeforeEach
    final void begin(@TempDir Path temporary) {
        folder = temporary;
        reset();
    }

    /// Begins again, with another cluster and other files.
    final void reset() {
        stopTheNodes();
        cluster = new FakeCluster();
        free = Engines.localNodes("1", "2", "3", "4", "5").iterator();
        runs++;
    }

    /// Plays `script` for each seed, on a new cluster.
    final void check(int seeds, Seeds.Script script) {
        Seeds.Script afresh =
                draws -> {
                    reset();
                    script.play(draws);
                };
        Seeds.of(seeds).shrinkingAtMost(SHRINKING_RUNS).check(afresh);
    }

    /// A node on free ports, not started yet.
    final WatchedNode node(String name) {
        return node(name, this::start);
    }

    final WatchedNode node(String name, RunningNode.Starter starter) {
        ClusterNode ports = free.next();
        var self = new ClusterNode(name, ports.raftAddress(), ports.rpcAddress());
        Path own = folder.resolve("run-" + runs, name);
        nodes.add(new WatchedNode(cluster, starter, credentials, self, own));
        return nodes.getLast();
    }

    /// Starts `a` as the founder, and makes it the leader.
    final WatchedNode leader() throws IOException {
        return lead(node("a"), List.of());
    }

    /// The same for any node, among `others`, which are voters that do not run.
    final WatchedNode lead(WatchedNode node, List<String> others) throws IOException {
        node.start();
        cluster.elect(node.name());
        others.forEach(other -> cluster.addVoter(FakeCluster.node(other)));
        if (!others.isEmpty()) {
            cluster.step("the voters are " + cluster.names());
        }
        return node;
    }

    static boolean eventually(BooleanSupplier condition) {
        return Deadline.after(WatchedNode.LIMIT).poll(Duration.ofMillis(2), condition);
    }

    /// For the effect of a call that has returned, such as a port that becomes free.
    static boolean soon(BooleanSupplier condition) {
        return Deadline.after(Duration.ofSeconds(4)).poll(Duration.ofMillis(2), condition);
    }

    @AfterEach
    final void stopTheNodes() {
        List<Future<?>> closing = new ArrayList<>();
        nodes.forEach(node -> node.abandon().ifPresent(closing::add));
        nodes.clear();
        soon(() -> closing.stream().allMatch(Future::isDone)); // the checks of close judge that
    }
}
