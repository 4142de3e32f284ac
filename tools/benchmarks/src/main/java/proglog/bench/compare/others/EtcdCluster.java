package proglog.bench.compare.others;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import proglog.bench.Await;
import proglog.cli.FreePorts;
import proglog.security.TlsFiles;

/// Three processes of etcd. Any thread may ask for the leader; the rest is for one thread.
final class EtcdCluster implements AutoCloseable {

    private static final int NODES = 3;

    private final List<EtcdNode> nodes;
    private volatile EtcdNode leader; // the last known leader

    private EtcdCluster(List<EtcdNode> nodes) {
        this.nodes = nodes;
        this.leader = nodes.getFirst();
    }

    /// Starts a cluster in a new `directory`; returns when it has a leader.
    static EtcdCluster start(Path program, Path directory, Encryption encryption)
            throws IOException, InterruptedException {
        List<Integer> ports = FreePorts.row(2 * NODES);
        String url = (encryption.isOn() ? "https" : "http") + "://127.0.0.1:";
        String peers =
                IntStream.range(0, NODES)
                        .mapToObj(each -> "etcd-" + each + "=" + url + ports.get(NODES + each))
                        .collect(Collectors.joining(","));
        List<EtcdNode> nodes = new ArrayList<>();
        try {
            for (int node = 0; node < NODES; node++) {
                Path home = directory.resolve("etcd-" + node);
                String clients = url + ports.get(node);
                List<String> command =
                        new ArrayList<>(
                                command(
                                        program,
                                        node,
                                        peers,
                                        clients,
                                        url + ports.get(NODES + node)));
                encryption.files().ifPresent(files -> command.addAll(tls(files)));
                nodes.add(
                        EtcdNode.connect(
                                Server.start(command, home),
                                ports.get(node),
                                encryption.channel()));
            }
            EtcdCluster cluster = new EtcdCluster(nodes);
            cluster.awaitAll();
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            nodes.forEach(EtcdNode::close);
            throw e;
        }
    }

    private static List<String> command(
            Path program, int node, String peers, String clientUrl, String peerUrl) {
        return List.of(
                program.toString(),
                "--name=etcd-" + node,
                "--data-dir=data",
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--listen-peer-urls=" + peerUrl,
                "--initial-advertise-peer-urls=" + peerUrl,
                "--initial-cluster=" + peers,
                "--quota-backend-bytes=" + (8L << 30),
                "--log-level=error");
    }

    private static List<String> tls(TlsFiles files) {
        return List.of(
                "--client-cert-auth",
                "--cert-file=" + files.certificate(),
                "--key-file=" + files.key(),
                "--trusted-ca-file=" + files.authority(),
                "--peer-client-cert-auth",
                "--peer-cert-file=" + files.certificate(),
                "--peer-key-file=" + files.key(),
                "--peer-trusted-ca-file=" + files.authority());
    }

    private void awaitAll() throws IOException, InterruptedException {
        for (EtcdNode node : nodes) {
            Await.until(
                    "all nodes of etcd",
                    () -> {
                        node.server().requireAlive();
                        return node.isUpToDate();
                    });
        }
        findLeader();
    }

    /// Waits for a leader.
    void findLeader() throws IOException, InterruptedException {
        Await.until(
                "a node of etcd that leads",
                () -> {
                    for (EtcdNode node : nodes) {
                        if (node.server().isAlive() && node.leads()) {
                            leader = node;
                            return true;
                        }
                    }
                    return false;
                });
    }

    /// The last known leader.
    EtcdNode leader() {
        return leader;
    }

    /// Restarts killed nodes; returns when all nodes have all writes.
    void restartKilled() throws IOException, InterruptedException {
        for (EtcdNode node : nodes) {
            if (!node.server().isAlive()) {
                node.server().restart();
            }
        }
        awaitAll();
    }

    List<Long> processes() {
        return nodes.stream().map(node -> node.server().id()).toList();
    }

    @Override
    public void close() {
        nodes.forEach(EtcdNode::close);
    }
}
