package proglog.course.node;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.EngineKind;
import proglog.course.Engines;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;

/// What runs in the process of one node: [Processes] writes its arguments, and this class reads
/// them.
final class NodeProcess {

    /// The first argument of such a process.
    static final String COMMAND = "--node-process";

    /// The line on standard output that says that the node listens.
    static final String READY = "ready";

    /// The exit code of a node that could not start, or whose Raft has failed.
    static final int FAILED = 3;

    private static final Duration GRACE = Duration.ofSeconds(2);

    private NodeProcess() {}

    /// The arguments for `node`. The first node of the layout is the founder.
    static List<String> arguments(Layout layout, ClusterNode node) {
        List<String> words = new ArrayList<>();
        words.addAll(List.of(COMMAND, layout.engine().toString(), layout.folder().toString()));
        words.addAll(List.of(node.name(), node.raftAddress(), node.rpcAddress()));
        words.add(String.valueOf(node.equals(layout.nodes().getFirst())));
        words.add(String.valueOf(layout.gossipPort(node)));
        layout.nodes().stream()
                .filter(other -> !other.equals(node))
                .forEach(other -> words.add(String.valueOf(layout.gossipPort(other))));
        return words;
    }

    private static NodeConfig config(List<String> words, CutLinks links) {
        EngineKind engine = EngineKind.of(words.get(1));
        Path folder = Path.of(words.get(2));
        var self = new ClusterNode(words.get(3), words.get(4), words.get(5));
        List<InetSocketAddress> seeds =
                words.stream()
                        .skip(8)
                        .map(port -> new InetSocketAddress(Layout.HOST, Integer.parseInt(port)))
                        .toList();
        return new NodeConfig(
                self,
                folder.resolve(self.name()),
                Boolean.parseBoolean(words.get(6)),
                Integer.parseInt(words.get(7)),
                seeds,
                GRACE,
                (config, machine) ->
                        Engines.start(
                                engine,
                                withSnapshotLimit(config),
                                Layout.certs(folder),
                                machine,
                                network -> network.interceptCalls(links)));
    }

    private static ConsensusConfig withSnapshotLimit(ConsensusConfig config) {
        long limit = Long.getLong(NodeProgram.SNAPSHOT_BYTES, Long.MAX_VALUE);
        return config.withFiles(config.segmentBytes(), Math.min(config.snapshotBytes(), limit));
    }

    /// Runs the node until the process ends. A plain `kill` closes the node first.
    static void run(RunningNode.Starter starter, List<String> arguments) {
        PrintStream launcher = System.out;
        System.setOut(System.err); // what the reader prints goes to the node's log file
        CutLinks links = new CutLinks();
        Thread.ofPlatform().daemon().name("launcher-watch").start(() -> obeyLauncher(links));
        try {
            RunningNode node = starter.start(config(arguments, links));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> close(node), "close"));
            launcher.println(READY);
            launcher.flush();
            System.err.println("Raft has stopped: " + node.failure().join());
        } catch (IOException | RuntimeException | Error failure) {
            report(failure);
        }
        Runtime.getRuntime().halt(FAILED);
    }

    // The system closes this pipe when the launcher ends, even by kill -9. So no node is orphaned.
    private static void obeyLauncher(CutLinks links) {
        try {
            links.follow(System.in);
        } catch (IOException failure) {
            report(failure);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void close(RunningNode node) {
        try {
            node.close();
        } catch (IOException failure) {
            report(failure);
        }
    }

    private static void report(Throwable failure) {
        failure.printStackTrace(System.err);
    }
}
