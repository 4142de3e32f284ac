package proglog.bench.cluster;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import proglog.bench.Await;
import proglog.bench.BenchProcess;
import proglog.bench.Ports;
import proglog.bench.ServerEndedException;
import proglog.bench.rpc.LoopbackTls;
import proglog.cli.Main;
import proglog.grpc.Parts;
import proglog.loadbalance.Proglog;

/// Three processes of `proglog serve`, and a client of them. For one thread only.
public final class AgentCluster implements AutoCloseable {

    private static final String HOST = "127.0.0.1";

    private final Parts parts;
    private final List<BenchProcess> nodes;
    private final Proglog client;
    private final List<Starter> starters;
    private final List<Ports> ports;

    private interface Starter {
        /// Starts the node, and waits until it is ready.
        BenchProcess start() throws IOException, InterruptedException;
    }

    private AgentCluster(
            Parts parts,
            List<BenchProcess> nodes,
            List<Starter> starters,
            List<Ports> ports,
            Proglog client) {
        this.ports = ports;
        this.starters = starters;
        this.parts = parts;
        this.nodes = nodes;
        this.client = client;
    }

    /// Starts the nodes `node-0` to `node-2` from `classPath`, in a `directory` with an access
    /// list.
    static AgentCluster start(Path directory, String classPath)
            throws IOException, InterruptedException {
        return start(directory, classPath, List.of());
    }

    /// The same with further JVM `flags`.
    static AgentCluster start(Path directory, String classPath, List<String> flags)
            throws IOException, InterruptedException {
        Parts parts = new Parts();
        try {
            LoopbackTls tls =
                    parts.add(LoopbackTls.create(directory.resolve("certs")), LoopbackTls::close);
            List<Ports> ports = Ports.free(BenchCluster.NODES);
            List<BenchProcess> nodes = new ArrayList<>();
            List<Starter> starters = new ArrayList<>();
            for (Ports own : ports) {
                String name = "node-" + nodes.size();
                Path place = Files.createDirectories(directory.resolve(name));
                List<String> arguments = new ArrayList<>(arguments(directory, place, own));
                arguments.addAll(List.of("--node-name=" + name, "--retain-bytes=256MiB"));
                arguments.add(
                        nodes.isEmpty()
                                ? "--bootstrap=true"
                                : "--start-join-addrs=%s:%s"
                                        .formatted(HOST, ports.getFirst().gossip()));
                File output = place.resolve("said").toFile();
                starters.add(() -> {
                    BenchProcess node =
                            parts.add(
                                    BenchProcess.start(
                                            output, flags, classPath, Main.class, arguments),
                                    BenchProcess::close);
                    awaitReady(node, own, output);
                    return node;
                });
                nodes.add(starters.getLast().start());
            }
            String target =
                    ports.stream()
                            .map(own -> HOST + ":" + own.rpc())
                            .collect(Collectors.joining(",", "proglog:///", ""));
            return new AgentCluster(
                    parts,
                    nodes,
                    starters,
                    ports,
                    parts.add(Proglog.connect(target, tls.client()), Proglog::close));
        } catch (IOException | InterruptedException | RuntimeException failure) {
            parts.close();
            throw failure;
        }
    }

    /// The class path of this process with chapter 10 first, so that a node logs as it usually
    /// does.
    static String ownClassPath() {
        URI chapter =
                URI.create(
                        Main.class.getProtectionDomain().getCodeSource().getLocation().toString());
        return Path.of(chapter) + File.pathSeparator + System.getProperty("java.class.path");
    }

    /// The arguments of a node with its files in `place`, but for its name and how it joins.
    public static List<String> arguments(Path directory, Path place, Ports ports) {
        Path certificates = directory.resolve("certs");
        return List.of(
                "serve",
                "--bind-addr=" + HOST,
                "--data-dir=" + place.resolve("data"),
                "--rpc-port=" + ports.rpc(),
                "--gossip-port=" + ports.gossip(),
                "--raft-port=" + ports.raft(),
                "--admin-port=" + ports.admin(),
                "--admin-open=true", // for the metrics
                "--acl-model-file=" + directory.resolve("model.conf"),
                "--acl-policy-file=" + directory.resolve("policy.csv"),
                "--server-tls-cert-file=" + certificates.resolve("server.pem"),
                "--server-tls-key-file=" + certificates.resolve("server-key.pem"),
                "--server-tls-ca-file=" + certificates.resolve("ca.pem"),
                "--peer-tls-cert-file=" + certificates.resolve("peer.pem"),
                "--peer-tls-key-file=" + certificates.resolve("peer-key.pem"),
                "--peer-tls-ca-file=" + certificates.resolve("ca.pem"));
    }

    static void awaitReady(BenchProcess node, Ports ports, File output)
            throws IOException, InterruptedException {
        URI ready = URI.create("http://%s:%s/health/ready".formatted(HOST, ports.admin()));
        Await.until("the node is ready", BenchNode.TIMEOUT, () -> isReady(node, ready, output));
    }

    private static boolean isReady(BenchProcess node, URI ready, File output) throws IOException {
        if (!node.isAlive()) {
            throw ServerEndedException.of("the node", output.toPath());
        }
        try {
            var answer = (HttpURLConnection) ready.toURL().openConnection();
            return answer.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException _) {
            return false; // not there yet
        }
    }

    /// Starts a node that has ended again, and waits until it is ready.
    void restart(int node) throws IOException, InterruptedException {
        nodes.set(node, starters.get(node).start());
    }

    /// The value on each node of the first series that matches the regular expression `series`.
    double[] metric(String series) throws IOException {
        double[] values = new double[ports.size()];
        for (int i = 0; i < values.length; i++) {
            try (InputStream page =
                    URI.create("http://%s:%s/metrics".formatted(HOST, ports.get(i).admin()))
                            .toURL()
                            .openStream()) {
                String line =
                        new String(page.readAllBytes(), StandardCharsets.UTF_8)
                                .lines()
                                .filter(one -> one.matches(series + ".*"))
                                .findFirst()
                                .orElseThrow();
                values[i] = Double.parseDouble(line.substring(line.lastIndexOf(' ')));
            }
        }
        return values;
    }

    Proglog client() {
        return client;
    }

    List<BenchProcess> nodes() {
        return nodes;
    }

    List<Long> pids() {
        return nodes.stream().map(node -> node.control().pid()).toList();
    }

    @Override
    public void close() {
        parts.close();
    }
}
