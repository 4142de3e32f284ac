package proglog.cli.node;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import proglog.consensus.EngineKind;
import proglog.kafka.network.ListenerAddress;

/// The size, ports and settings of a local cluster. Immutable.
///
/// @param nodes number of nodes
/// @param port client port of the first node; see [LocalNode] for the others
/// @param engine the Raft implementation of all nodes
/// @param settings other settings of all nodes, from [#SETTINGS]; the zone is a list, whose entries
///   the nodes get in turn, and the listeners are those of the first node
public record ClusterPlan(int nodes, int port, EngineKind engine, Map<Setting, String> settings) {

    /// The settings that a user may choose for all nodes.
    public static final Set<Setting> SETTINGS =
            Set.of(
                    Setting.ZONE,
                    Setting.ADMIN_OPEN,
                    Setting.ADMIN_TRUST_LOCAL,
                    Setting.REPLACE_AFTER,
                    Setting.CATCH_UP_RATE,
                    Setting.DRAIN_DELAY,
                    Setting.KAFKA_SETTINGS,
                    Setting.ELECTION_TIMEOUT,
                    Setting.SEGMENT_BYTES,
                    Setting.SNAPSHOT_BYTES,
                    Setting.RETAIN_BYTES,
                    Setting.RETAIN_AGE,
                    Setting.MAX_LOG_COPIES,
                    Setting.KAFKA_PLAINTEXT,
                    Setting.KAFKA_LISTENERS,
                    Setting.KAFKA_ADVERTISED_LISTENERS,
                    Setting.KAFKA_PROTOCOL_MAP,
                    Setting.KAFKA_SSL_CLIENT_AUTH,
                    Setting.KAFKA_SSL_ENABLED_PROTOCOLS,
                    Setting.KAFKA_AUTO_CREATE,
                    Setting.TRANSACTION_MAX_TIMEOUT,
                    Setting.OFFSETS_RETENTION,
                    Setting.OTLP_ENDPOINT,
                    Setting.TRACE_RATIO,
                    Setting.TRACE_PRODUCE);

    public static final int DEFAULT_NODES = 3;
    static final int MAX_NODES = 9;

    /// Rejects invalid sizes and ports.
    public ClusterPlan {
        settings = Map.copyOf(settings);
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new IllegalArgumentException(
                    "a local cluster has 1 to %s nodes, not %s".formatted(MAX_NODES, nodes));
        }
        long last = port + (long) LocalNode.PORTS * nodes;
        if (port < 1 || last > 65535) {
            throw new IllegalArgumentException(
                    "%s nodes from port %s on need ports up to %s".formatted(nodes, port, last));
        }
    }

    /// A plan with default settings.
    static ClusterPlan parse(String text) {
        Properties found = new Properties();
        try {
            found.load(new StringReader(text));
        } catch (IOException e) {
            throw new UncheckedIOException("memory does not fail", e);
        }
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        for (Setting setting : SETTINGS) {
            String value = found.getProperty(setting.key());
            if (value != null) {
                settings.put(setting, value);
            }
        }
        return new ClusterPlan(
                number(found, "nodes"),
                number(found, "port"),
                EngineKind.of(found.getProperty("engine", EngineKind.JRAFT.toString()).strip()),
                settings);
    }

    private static int number(Properties found, String name) {
        String value = found.getProperty(name, "").strip();
        if (!value.matches("\\d{1,5}")) {
            throw new IllegalArgumentException("%s is '%s', not a number".formatted(name, value));
        }
        return Integer.parseInt(value);
    }

    /// Whether its nodes have a port for Kafka's clients.
    public boolean servesKafka() {
        return engine == EngineKind.JRAFT;
    }

    String text() {
        return "nodes=%s%nport=%s%nengine=%s%n%s"
                .formatted(nodes, port, engine, lines(settings, "=", value -> value));
    }

    /// The zone of `node`, if the cluster has zones.
    public Optional<String> zone(LocalNode node) {
        return Optional.ofNullable(settings.get(Setting.ZONE))
                .filter(zones -> !zones.isEmpty())
                .map(zones -> zones.split(",", -1))
                .map(zones -> zones[node.index() % zones.length]);
    }

    /// The settings of `node`, a line each, as YAML.
    public String yaml(LocalNode node) {
        Map<Setting, String> own = new HashMap<>(settings);
        own.compute(Setting.ZONE, (_, _) -> zone(node).orElse(null));
        own.computeIfPresent(Setting.KAFKA_LISTENERS, (_, list) -> moved(list, node));
        own.computeIfPresent(Setting.KAFKA_ADVERTISED_LISTENERS, (_, list) -> moved(list, node));
        return lines(own, ": ", ConfigCommand::quoted);
    }

    // Like all its ports, those of a node's listeners are higher than the previous node's.
    private static String moved(String listeners, LocalNode node) {
        int distance = LocalNode.PORTS * node.index();
        return ListenerAddress.parseAll(listeners).stream()
                .map(one ->
                        new ListenerAddress(
                                one.name(),
                                one.host(),
                                one.port() == 0 ? 0 : one.port() + distance))
                .map(ListenerAddress::toString)
                .collect(Collectors.joining(","));
    }

    /// This plan, unless the first node would reject its settings.
    public ClusterPlan validated() {
        Map<String, String> variables = new HashMap<>();
        settings.forEach((setting, value) -> variables.put(setting.variable(), value));
        variables.remove(Setting.ZONE.variable()); // a list of them
        var _ = AgentConfig.of(Configuration.withoutFile(ofFirstNode(), variables));
        return this;
    }

    /// The engine, the address and the ports of the first node.
    public Map<Setting, String> ofFirstNode() {
        LocalNode first = new LocalNode(Path.of(""), 0, port);
        return Map.of(
                Setting.ENGINE, engine.toString(),
                Setting.BIND_ADDR, LocalNode.HOST,
                Setting.RPC_PORT, String.valueOf(port),
                Setting.GOSSIP_PORT, String.valueOf(port + 1),
                Setting.RAFT_PORT, String.valueOf(port + 2),
                Setting.ADMIN_PORT, String.valueOf(first.adminPort()),
                Setting.KAFKA_PORT, String.valueOf(servesKafka() ? first.kafkaPort() : 0));
    }

    private static String lines(
            Map<Setting, String> settings, String separator, UnaryOperator<String> quoted) {
        return new TreeMap<>(settings)
                .entrySet().stream()
                        .map(each ->
                                each.getKey().key()
                                        + separator
                                        + quoted.apply(each.getValue())
                                        + "\n")
                        .collect(Collectors.joining());
    }
}
