package proglog.bench.compare.others;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.Node;
import proglog.agent.Backup;
import proglog.bench.Ports;
import proglog.bench.cluster.ServeCommand;
import proglog.bench.rpc.LoopbackTls;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

/// Three nodes of Proglog or of Kafka with mutual TLS, which a benchmark can kill and restart. The
/// nodes have the numbers 0 to 2. For one thread only.
public final class ThreeBrokers implements AutoCloseable {

    // By default Kafka deletes a topic's files a minute later, during another measurement.
    private static final Map<String, String> PROMPT_DELETION =
            Map.of("log.segment.delete.delay.ms", "1000");

    private final KafkaCluster cluster;
    private final List<Ports> ports; // empty for Kafka

    private ThreeBrokers(KafkaCluster cluster, List<Ports> ports) {
        this.cluster = cluster;
        this.ports = ports;
    }

    /// Starts Proglog in a new `directory`, with further options of the JVMs and of `serve`.
    public static ThreeBrokers startProglog(
            Path directory, ServeCommand serve, List<String> jvmOptions, List<String> options)
            throws IOException, InterruptedException {
        List<Ports> ports = OurBrokers.freePorts();
        return new ThreeBrokers(
                OurBrokers.start(serve, "", directory, true, ports, jvmOptions, options), ports);
    }

    /// Starts Kafka in a new `directory`.
    public static ThreeBrokers startKafka(Path directory) throws IOException, InterruptedException {
        KafkaPrograms programs = new KafkaPrograms(ServerPrograms.here().kafka());
        Path certificates = directory.resolve("certs");
        LoopbackTls.create(certificates).close();
        Encryption encryption = Encryption.mutualTls(TlsFiles.in(certificates, "peer"));
        return new ThreeBrokers(
                KafkaCluster.start(programs, directory, encryption, PROMPT_DELETION), List.of());
    }

    /// The version of Kafka; empty for Proglog.
    public String version() {
        return cluster.version();
    }

    /// Where the nodes are, and how Kafka's client calls them.
    public Map<String, String> clientSettings() {
        return cluster.clientSettings();
    }

    /// The present process ids.
    public List<Long> processes() {
        return cluster.servers().stream().map(Server::id).toList();
    }

    public List<Path> dataDirectories() {
        return cluster.servers().stream().map(server -> server.home().resolve("data")).toList();
    }

    public List<Path> serverLogs() {
        return cluster.servers().stream().map(Server::output).toList();
    }

    /// The number of the node that Kafka's client knows as `broker`.
    public int numberOf(Node broker) {
        String all =
                clientSettings().getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "");
        return List.of(all.split(",")).indexOf(KafkaCluster.addresses(List.of(broker.port())));
    }

    /// The address of the node's readiness probe. Kafka has none.
    public Optional<URI> readinessProbe(int node) {
        return ports.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        URI.create(
                                "http://127.0.0.1:%s/health/ready"
                                        .formatted(ports.get(node).admin())));
    }

    /// The directory with the certificates of the nodes and their clients.
    public Path certificates() {
        return cluster.servers().getFirst().home().resolveSibling("certs");
    }

    /// Where the first node of Proglog serves its own clients.
    public String rpcAddress() {
        return "127.0.0.1:" + ports.getFirst().rpc();
    }

    /// Writes a backup of Proglog's cluster, which the first node serves, to `target`.
    public void backUp(OutputStream target) throws IOException {
        try (MutualTls tls = MutualTls.open(TlsFiles.in(certificates(), "root"))) {
            ManagedChannel channel = Grpc.newChannelBuilder(rpcAddress(), tls.client()).build();
            try {
                var _ = Backup.write(channel, target);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    /// Fails with the last lines of a node's server log if that node has exited.
    public void requireAlive() throws IOException {
        cluster.requireAlive();
    }

    /// Kills the node with SIGKILL, and waits until it has ended.
    public void kill(int node) {
        cluster.servers().get(node).kill();
    }

    /// Sends SIGKILL to all nodes before it waits for any, and then starts their processes again.
    public void killAndRestartAll() throws IOException {
        cluster.servers().forEach(Server::beginKill);
        cluster.servers().forEach(Server::kill);
        for (Server server : cluster.servers()) {
            server.restart();
        }
    }

    /// Starts the process of a killed node.
    public void restart(int node) throws IOException {
        cluster.servers().get(node).restart();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
