package proglog.bench.cluster;

import io.grpc.ChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import proglog.bench.Await;
import proglog.bench.BenchAcl;
import proglog.bench.BenchProcess;
import proglog.bench.Figure;
import proglog.bench.Ports;
import proglog.bench.Samples;
import proglog.bench.rpc.LoopbackTls;
import proglog.bench.rpc.Requests;
import proglog.v1.LogGrpc;

/// Three nodes of one cluster, each in its own process. For one thread only.
public final class BenchCluster implements AutoCloseable {

    static final int NODES = 3;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final LoopbackTls tls;
    private final List<BenchNode> nodes;

    private BenchCluster(LoopbackTls tls, List<BenchNode> nodes) {
        this.tls = tls;
        this.nodes = nodes;
    }

    /// Starts a cluster in a new `directory`, with nodes that run `main` with these additional
    /// options. Returns when all nodes have a vote and an append has succeeded.
    public static BenchCluster start(Path directory, Class<?> main, List<String> options)
            throws IOException, InterruptedException {
        return start(directory, List.of(), main, options);
    }

    /// The same with additional JVM flags.
    public static BenchCluster start(
            Path directory, List<String> flags, Class<?> main, List<String> options)
            throws IOException, InterruptedException {
        BenchAcl.writeForRoot(Files.createDirectories(directory));
        String classPath = System.getProperty("java.class.path");
        return start(
                directory,
                (ports, number) ->
                        BenchProcess.command(
                                flags,
                                classPath,
                                main,
                                arguments(directory, ports, number, options)));
    }

    /// The same with nodes of `proglog serve`.
    public static BenchCluster start(Path directory, ServeCommand serve)
            throws IOException, InterruptedException {
        serve.copyAcl(Files.createDirectories(directory));
        return start(directory, (ports, number) -> serve.ofNode(directory, ports, number));
    }

    private static BenchCluster start(Path directory, NodeCommand command)
            throws IOException, InterruptedException {
        LoopbackTls tls = LoopbackTls.create(directory.resolve("certs"));
        BenchCluster cluster = new BenchCluster(tls, new ArrayList<>());
        try {
            List<Ports> ports = Ports.free(NODES);
            for (int number = 0; number < NODES; number++) {
                String name = "node-" + number;
                cluster.nodes.add(
                        BenchNode.start(
                                name,
                                command.of(ports, number),
                                directory.resolve(name),
                                ports.get(number).rpc(),
                                tls.client()));
            }
            cluster.awaitAll();
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    @FunctionalInterface
    private interface NodeCommand {
        List<String> of(List<Ports> ports, int number) throws IOException;
    }

    private static List<String> arguments(
            Path directory, List<Ports> ports, int number, List<String> options) {
        String name = "node-" + number;
        Ports own = ports.get(number);
        List<String> all = new ArrayList<>();
        all.addAll(List.of("--node-name", name, "--cluster-id", "bench", "--bind", "127.0.0.1"));
        all.addAll(List.of("--port", text(own.rpc()), "--gossip-port", text(own.gossip())));
        all.addAll(List.of("--raft-port", text(own.raft()), "--admin-port", text(own.admin())));
        all.addAll(List.of("--data", directory.resolve(name).resolve("data").toString()));
        all.addAll(List.of("--certs", directory.resolve("certs").toString()));
        all.addAll(List.of("--acl-model", directory.resolve("model.conf").toString()));
        all.addAll(List.of("--acl-policy", directory.resolve("policy.csv").toString()));
        if (number == 0) {
            all.add("--bootstrap");
        } else {
            all.addAll(List.of("--join", "127.0.0.1:" + ports.getFirst().gossip()));
        }
        all.addAll(options);
        return all;
    }

    private static String text(int port) {
        return String.valueOf(port);
    }

    private void awaitAll() throws IOException, InterruptedException {
        for (BenchNode node : nodes) {
            Await.until(
                    node.name() + " knows all nodes",
                    BenchNode.TIMEOUT,
                    POLL_INTERVAL,
                    () -> node.isReady() && node.servers() == NODES);
        }
        append();
        awaitEqual();
    }

    private void append() throws IOException, InterruptedException {
        var _ = LogGrpc.newBlockingStub(leader().channel()).produce(Requests.one());
    }

    public List<BenchNode> nodes() {
        return nodes;
    }

    /// The address of the cluster for chapter 9's client.
    public String target() {
        return nodes.stream()
                .map(node -> "127.0.0.1:" + node.port())
                .collect(Collectors.joining(",", "proglog:///", ""));
    }

    public ChannelCredentials client() {
        return tls.client();
    }

    /// The leader; waits until there is one.
    public BenchNode leader() throws IOException, InterruptedException {
        List<BenchNode> found = new ArrayList<>();
        Await.until(
                "a node that leads",
                BenchNode.TIMEOUT,
                () -> {
                    for (BenchNode node : nodes) {
                        if (node.process().isAlive() && node.leads()) {
                            found.add(node);
                            return true;
                        }
                    }
                    return false;
                });
        return found.getFirst();
    }

    /// The followers.
    List<BenchNode> followers() throws IOException, InterruptedException {
        BenchNode leader = leader();
        return nodes.stream().filter(node -> !node.equals(leader)).toList();
    }

    /// Waits until all nodes have all records.
    public void awaitEqual() throws IOException, InterruptedException {
        long next = leader().next();
        for (BenchNode node : nodes) {
            Await.until(
                    node.name() + " has all records",
                    BenchNode.TIMEOUT,
                    POLL_INTERVAL,
                    () -> node.isReady() && node.next() >= next);
        }
    }

    /// The highest resident memory of any node so far.
    private double peakResidentMiB() throws IOException {
        double max = 0;
        for (BenchNode node : nodes) {
            max = Math.max(max, node.process().peakResidentMiB());
        }
        return max;
    }

    /// The figure of the highest resident memory under `load`.
    Figure memoryFigure(String name, String load) throws IOException {
        return Figure.of(
                name,
                "the most memory that one of the three nodes had resident under %s, -Xmx256m"
                        .formatted(load),
                "MiB",
                Samples.of(peakResidentMiB()),
                Map.of());
    }

    /// The process ids of the nodes.
    public List<Long> pids() {
        return nodes().stream().map(node -> node.process().control().pid()).toList();
    }

    @Override
    public void close() {
        nodes.forEach(BenchNode::close);
        tls.close();
    }
}
