package proglog.cli.node;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import proglog.HostPort;

/// A node of a local cluster: its name, files and ports. Immutable.
///
/// @param cluster the directory of the cluster
/// @param index counted from 0
/// @param port client port; the next three are for gossip, Raft and operators, the fifth for
///   Kafka's clients
public record LocalNode(Path cluster, int index, int port) {

    /// Distance between the first ports of two nodes.
    static final int PORTS = 10;

    public static final String HOST = "127.0.0.1";

    public String name() {
        return "node-" + index;
    }

    public Path folder() {
        return cluster.resolve(name());
    }

    Path data() {
        return folder().resolve("data");
    }

    /// Its log output.
    public Path log() {
        return folder().resolve("log");
    }

    /// Its settings file.
    public Path settings() {
        return folder().resolve("node.yaml");
    }

    Path pidFile() {
        return folder().resolve(PidFile.NAME);
    }

    /// The address of `port` on this machine.
    public static String addressOf(int port) {
        return new HostPort(HOST, port).toString();
    }

    public String address() {
        return addressOf(port);
    }

    String gossipAddress() {
        return addressOf(port + 1);
    }

    int adminPort() {
        return port + 3;
    }

    public int kafkaPort() {
        return port + 5;
    }

    /// The address of its console.
    public String console() {
        return "http://" + addressOf(adminPort());
    }

    /// All ports with their purposes.
    public SequencedMap<Integer, String> ports() {
        SequencedMap<Integer, String> ports = new LinkedHashMap<>();
        ports.put(port, "clients");
        ports.put(port + 1, "gossip");
        ports.put(port + 2, "Raft");
        ports.put(port + 3, "operators");
        ports.put(kafkaPort(), "Kafka's clients");
        return ports;
    }

    /// The contents of its settings file. The first node of `all` bootstraps the cluster, the
    /// others join it.
    public String yaml(ClusterDirectory directory, List<LocalNode> all, ClusterPlan plan) {
        List<String> others =
                all.stream()
                        .filter(node -> node.index != index)
                        .map(node -> "  - " + ConfigCommand.quoted(node.gossipAddress()))
                        .toList();
        Path certificates = directory.certificates();
        return """
        %s
        node-name: %s
        data-dir: %s
        bind-addr: %s
        rpc-port: %s
        gossip-port: %s
        raft-port: %s
        admin-port: %s
        kafka-port: %s
        bootstrap: %s
        engine: %s
        start-join-addrs:%s
        admin-token-file: %s
        acl-model-file: %s
        acl-policy-file: %s
        server-tls-cert-file: %s
        server-tls-key-file: %s
        server-tls-ca-file: %s
        peer-tls-cert-file: %s
        peer-tls-key-file: %s
        peer-tls-ca-file: %s
        %s\
        """
                .formatted(
                        ClusterFiles.HEADING,
                        name(),
                        ConfigCommand.quoted(data()),
                        HOST,
                        port,
                        port + 1,
                        port + 2,
                        port + 3,
                        plan.servesKafka() ? kafkaPort() : 0,
                        index == 0,
                        plan.engine(),
                        others.isEmpty() ? " []" : "\n" + String.join("\n", others),
                        ConfigCommand.quoted(new ConsoleToken(directory.path()).file()),
                        ConfigCommand.quoted(directory.accessModel()),
                        ConfigCommand.quoted(directory.accessPolicy()),
                        ConfigCommand.quoted(certificates.resolve("server.pem")),
                        ConfigCommand.quoted(certificates.resolve("server-key.pem")),
                        ConfigCommand.quoted(certificates.resolve("ca.pem")),
                        ConfigCommand.quoted(certificates.resolve("peer.pem")),
                        ConfigCommand.quoted(certificates.resolve("peer-key.pem")),
                        ConfigCommand.quoted(certificates.resolve("ca.pem")),
                        plan.yaml(this));
    }
}
