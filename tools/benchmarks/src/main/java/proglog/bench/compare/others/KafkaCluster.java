package proglog.bench.compare.others;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import proglog.FreePorts;
import proglog.bench.Await;
import proglog.bench.compare.events.Brokers;

/// Three processes that serve Kafka's clients, in the order of their numbers as brokers. For one
/// thread only.
final class KafkaCluster implements AutoCloseable {

    private static final int NODES = 3;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final String HOST = "127.0.0.1:";

    private final String version;
    private final List<Server> servers;
    private final Map<String, String> clientSettings;

    private KafkaCluster(String version, List<Server> servers, Map<String, String> clientSettings) {
        this.version = version;
        this.servers = servers;
        this.clientSettings = clientSettings;
    }

    /// Starts Kafka in a new `directory`, each node a broker and a controller; returns when all
    /// brokers have joined.
    static KafkaCluster start(KafkaPrograms programs, Path directory, Encryption encryption)
            throws IOException, InterruptedException {
        return start(programs, directory, encryption, Map.of());
    }

    /// The same with further `settings` of the brokers.
    static KafkaCluster start(
            KafkaPrograms programs,
            Path directory,
            Encryption encryption,
            Map<String, String> settings)
            throws IOException, InterruptedException {
        List<Integer> ports = FreePorts.row(2 * NODES);
        Map<String, String> security = encryption.kafkaSettings(Files.createDirectories(directory));
        Map<String, String> brokerSettings = new HashMap<>(security);
        brokerSettings.putAll(settings);
        Map<String, String> clientSettings = new HashMap<>(security);
        clientSettings.put(
                CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, addresses(ports.subList(0, NODES)));
        return start(
                programs.version(),
                clientSettings,
                servers -> {
                    List<Path> homes = new ArrayList<>();
                    for (int node = 0; node < NODES; node++) {
                        homes.add(home(directory, ports, node, brokerSettings));
                    }
                    programs.format(homes);
                    for (Path home : homes) {
                        servers.add(programs.start(home));
                    }
                });
    }

    @FunctionalInterface
    interface Starter {
        void addTo(List<Server> servers) throws IOException, InterruptedException;
    }

    /// The same with any servers.
    static KafkaCluster start(String version, Map<String, String> clientSettings, Starter starter)
            throws IOException, InterruptedException {
        KafkaCluster cluster = new KafkaCluster(version, new ArrayList<>(), clientSettings);
        try {
            starter.addTo(cluster.servers);
            cluster.await();
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    static String addresses(List<Integer> ports) {
        return ports.stream().map(port -> HOST + port).collect(Collectors.joining(","));
    }

    private static Path home(
            Path directory, List<Integer> ports, int node, Map<String, String> settings)
            throws IOException {
        Path home = Files.createDirectories(directory.resolve("kafka-" + node)).toAbsolutePath();
        String controllers =
                IntStream.range(0, NODES)
                        .mapToObj(each -> each + "@" + HOST + ports.get(NODES + each))
                        .collect(Collectors.joining(","));
        String protocol = settings.get(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG);
        Files.writeString(
                home.resolve(KafkaPrograms.SETTINGS),
                """
                process.roles=broker,controller
                node.id=%s
                controller.quorum.voters=%s
                controller.listener.names=CONTROLLER
                listeners=BROKER://%s,CONTROLLER://%s
                listener.security.protocol.map=BROKER:%s,CONTROLLER:%s
                inter.broker.listener.name=BROKER
                ssl.client.auth=required
                log.dirs=%s
                auto.create.topics.enable=false
                %s
                """
                        .formatted(
                                node,
                                controllers,
                                HOST + ports.get(node),
                                HOST + ports.get(NODES + node),
                                protocol,
                                protocol,
                                home.resolve("data"),
                                lines(settings)));
        return home;
    }

    private static String lines(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining("\n"));
    }

    private void await() throws IOException, InterruptedException {
        try (Admin admin = admin()) {
            Await.until(
                    "three brokers of Kafka",
                    Await.TIMEOUT,
                    POLL_INTERVAL,
                    () -> {
                        requireAlive();
                        return admin.describeCluster().nodes().get().size() == NODES;
                    });
        }
    }

    void requireAlive() throws IOException {
        for (Server each : servers) {
            each.requireAlive();
        }
    }

    Admin admin() {
        return Admin.create(Map.copyOf(clientSettings));
    }

    /// Creates a topic with each partition on all three nodes.
    void createTopic(String topic, int partitions, Map<String, String> settings)
            throws IOException, InterruptedException {
        NewTopic created = new NewTopic(topic, partitions, (short) NODES).configs(settings);
        try (Admin admin = admin()) {
            admin.createTopics(List.of(created)).all().get();
            awaitInSync(topic);
        } catch (ExecutionException failure) {
            throw new IOException("no topic " + topic, failure.getCause());
        }
    }

    /// Creates a topic with default settings, unless there is one.
    void createIfAbsent(String topic, int partitions) throws IOException, InterruptedException {
        try (Admin admin = admin()) {
            if (!admin.listTopics().names().get().contains(topic)) {
                admin.createTopics(List.of(new NewTopic(topic, partitions, (short) NODES)))
                        .all()
                        .get();
            }
        } catch (ExecutionException failure) {
            throw new IOException("no topic " + topic, failure.getCause());
        }
    }

    /// Waits until all three nodes are in sync for `topic`.
    void awaitInSync(String topic) throws IOException, InterruptedException {
        try (Admin admin = admin()) {
            Await.until(
                    topic + " in sync on three nodes",
                    Await.TIMEOUT,
                    POLL_INTERVAL,
                    () ->
                            partitions(admin, topic).stream()
                                    .allMatch(each -> each.isr().size() == NODES));
        }
    }

    private static List<TopicPartitionInfo> partitions(Admin admin, String topic)
            throws InterruptedException, ExecutionException {
        return admin.describeTopics(List.of(topic)).topicNameValues().values().stream()
                .findFirst()
                .orElseThrow()
                .get()
                .partitions();
    }

    /// The process that leads `topic`.
    Server leader(String topic) throws IOException, InterruptedException {
        try (Admin admin = admin()) {
            return servers.get(partitions(admin, topic).getFirst().leader().id());
        } catch (ExecutionException failure) {
            throw new IOException("no leader is known for " + topic, failure.getCause());
        }
    }

    /// These nodes, on which new topics have `settings` and a name that begins with `prefix`.
    Brokers brokers(String prefix, Map<String, String> settings) {
        AtomicInteger created = new AtomicInteger();
        return new Brokers(
                clientSettings,
                partitions -> {
                    String topic = prefix + "-events" + created.incrementAndGet();
                    createTopic(topic, partitions, settings);
                    return topic;
                },
                () -> servers.stream().map(Server::id).toList(),
                servers.stream().map(server -> server.home().resolve("data")).toList());
    }

    String version() {
        return version;
    }

    /// Where its brokers are, and how a client calls them.
    Map<String, String> clientSettings() {
        return clientSettings;
    }

    List<Server> servers() {
        return servers;
    }

    @Override
    public void close() {
        servers.forEach(Server::close);
    }
}
