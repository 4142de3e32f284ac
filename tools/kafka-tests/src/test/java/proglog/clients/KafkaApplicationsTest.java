package proglog.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import proglog.cli.FreePorts;

/// Kafka Streams, Kafka Connect and MirrorMaker 2, against one cluster of three nodes with TLS.
@Tag("external")
@Tag("cluster")
@Tag("minutes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KafkaApplicationsTest {

    private static final String CHANGELOG = "wordcount-words-changelog";

    private Path directory;
    private LocalCluster cluster;
    private String clientSettings;
    private String servers;
    private String classPath;
    private Clients proglog;

    @BeforeAll
    void up(@TempDir Path scratch) throws Exception {
        directory = scratch;
        cluster = new LocalCluster(directory);
        classPath = cluster.downloadKafka();
        cluster.proglog("up");
        clientSettings = Files.readString(cluster.file("client.properties"));
        Properties settings = Utils.loadProps(cluster.file("client.properties").toString());
        servers = settings.getProperty("bootstrap.servers");
        proglog = Clients.connect(settings);
    }

    @AfterAll
    void down() throws Exception {
        try {
            proglog.close();
        } finally {
            cluster.proglog("down");
        }
    }

    /// Starts `main` with `arguments`, and then the path of a file with `settings`.
    private Program start(String main, String settings, String... arguments) throws IOException {
        List<String> command = Program.kafka(classPath, main, arguments);
        command.add(
                Files.writeString(
                                Files.createTempFile(directory, "program", ".properties"), settings)
                        .toString());
        return cluster.start("", command);
    }

    @Test
    void acceptsAndReturnsEveryTopicSettingAtKafkasDefault() throws Exception {
        Map<String, String> defaults = new HashMap<>();
        LogConfig.configKeys().values().stream()
                .filter(key -> !key.internalConfig)
                .forEach(key ->
                        defaults.put(
                                key.name, ConfigDef.convertToString(key.defaultValue, key.type)));

        var created =
                proglog.admin()
                        .createTopics(
                                List.of(
                                        new NewTopic("spelled-out", 1, (short) 3)
                                                .configs(defaults)));

        assertThat(created.config("spelled-out").get().entries())
                .hasSize(defaults.size())
                .allMatch(entry ->
                        !entry.isDefault() && entry.value().equals(defaults.get(entry.name())));
    }

    @Test
    void wordCountRestoresItsStateFromACompactedChangelogAfterTheLeadersDeath() throws Exception {
        proglog.admin().createTopics(List.of(new NewTopic("text", 2, (short) 3))).all().get();
        proglog.producer()
                .send(new ProducerRecord<>("text", "blue" + " red green red".repeat(500)))
                .get();
        try (Program first = wordCount("first")) { // its output topic is created on first use
            first.await(() ->
                    proglog.table("counts")
                            .equals(Map.of("blue", "1", "red", "1000", "green", "500")));
            first.await(() -> proglog.deleted("wordcount-words-repartition") > 0);
            first.await(() -> proglog.read(CHANGELOG).size() == 3);
            first.stop();
        }
        assertThat(proglog.appended(CHANGELOG)).isEqualTo(1501);

        String leader = cluster.leader(CHANGELOG);
        cluster.proglog("kill", leader);
        try (Program second = wordCount("second")) {
            proglog.producer().send(new ProducerRecord<>("text", "red green blue")).get();
            second.await(() -> proglog.read("counts").size() >= 1504);
            assertThat(proglog.table("counts"))
                    .isEqualTo(Map.of("blue", "2", "red", "1001", "green", "501"));

            var table =
                    new NewTopic("while-down", 1, (short) 3)
                            .configs(Map.of("cleanup.policy", "compact"));
            proglog.admin().createTopics(List.of(table)).all().get();
        } finally {
            cluster.proglog("start", leader);
        }
    }

    // Without a cache, each word is a record of the changelog.
    private Program wordCount(String state) throws IOException {
        return start(
                "applications/WordCount.java",
                clientSettings
                        + """
                        application.id=wordcount
                        state.dir=%s
                        statestore.cache.max.bytes=0
                        commit.interval.ms=300
                        repartition.purge.interval.ms=0
                        session.timeout.ms=6000
                        topic.segment.ms=500
                        topic.max.compaction.lag.ms=1000
                        """
                                .formatted(directory.resolve(state)));
    }

    @Test
    @Tag("slow")
    void connectKeepsItsConnectorsAndOffsetsThroughARestart() throws Exception {
        Path in = Files.writeString(directory.resolve("source.txt"), "1\n2\n3\n");
        Path out = Files.createFile(directory.resolve("sink.txt"));
        String rest = "http://127.0.0.1:" + FreePorts.row(1).getFirst();
        try (Program worker = worker(rest)) {
            worker.await(() -> putConnector(rest, "FileStreamSink", out));
            worker.await(() -> putConnector(rest, "FileStreamSource", in));
            worker.await(() -> Files.readString(out).equals("1\n2\n3\n"));
            worker.stop();
        }

        cluster.proglog("down");
        cluster.proglog("up");
        Files.writeString(in, "4\n5\n", StandardOpenOption.APPEND);
        try (Program worker = worker(rest)) {
            worker.await(() -> Files.readString(out).endsWith("5\n"));
        }

        assertThat(out).hasSameTextualContentAs(in);
    }

    // The clients of connectors do not inherit the worker's settings for TLS.
    private Program worker(String rest) throws IOException {
        String ofConnectors =
                Stream.of("producer.", "consumer.", "admin.")
                        .map(prefix -> clientSettings.replaceAll("(?m)^(?=[a-z])", prefix))
                        .collect(Collectors.joining());
        return start(
                "org.apache.kafka.connect.cli.ConnectDistributed",
                clientSettings
                        + ofConnectors
                        + """
                        listeners=%s
                        group.id=connect
                        config.storage.topic=connect-configs
                        offset.storage.topic=connect-offsets
                        status.storage.topic=connect-status
                        key.converter=org.apache.kafka.connect.storage.StringConverter
                        value.converter=org.apache.kafka.connect.storage.StringConverter
                        plugin.discovery=service_load
                        offset.flush.interval.ms=500
                        """
                                .formatted(rest));
    }

    // False while the worker starts or rebalances.
    private static boolean putConnector(String rest, String type, Path file)
            throws InterruptedException {
        String json =
                """
                {"connector.class": "%s", "file": "%s", "topic": "lines", "topics": "lines"}
                """
                        .formatted(type, file);
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("%s/connectors/%s/config".formatted(rest, type)))
                        .header("Content-Type", "application/json")
                        .timeout(Duration.ofSeconds(30))
                        .PUT(HttpRequest.BodyPublishers.ofString(json))
                        .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() < 300;
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    @Tag("slow")
    void mirrorMakerCopiesRecordsSettingsAndOffsetsFromKafkaAsTheManualSays() throws Exception {
        List<Integer> ports = FreePorts.row(2);
        String address = "127.0.0.1:" + ports.getFirst();
        Properties plain = new Properties();
        plain.put("bootstrap.servers", address);
        var commit = Map.of(new TopicPartition("orders", 1), new OffsetAndMetadata(50));
        try (Program _ = kafka(ports);
                Clients old = Clients.connect(plain)) {
            var orders =
                    new NewTopic("orders", 2, (short) 1)
                            .configs(
                                    Map.of(
                                            "cleanup.policy",
                                            "compact,delete",
                                            "retention.ms",
                                            "86400000"));
            old.admin().createTopics(List.of(orders)).all().get();
            order(old, 0, 100);
            old.admin().alterConsumerGroupOffsets("billing", commit).all().get();

            try (Program mirror =
                    start("org.apache.kafka.connect.mirror.MirrorMaker", documented(address))) {
                mirror.await(() ->
                        commit.equals(
                                proglog.admin()
                                        .listConsumerGroupOffsets("billing")
                                        .partitionsToOffsetAndMetadata()
                                        .get()));
                order(old, 100, 120);
                mirror.await(() -> proglog.read("orders").size() >= 120);
            }

            assertThat(orders(proglog)).containsExactlyInAnyOrderElementsOf(orders(old));
            assertThat(old.admin().listTopics().names().get()).containsExactly("orders");
        }
        assertThat(cluster.proglog("log", "describe", "orders:1"))
                .contains("cleanup.policy=compact,delete", "retention.ms=86400000");
        assertThat(
                        cluster.proglog("log", "list")
                                .lines()
                                .filter(line -> line.contains(".internal")))
                .hasSize(5);
    }

    private static void order(Clients clients, int from, int to) throws Exception {
        for (int i = from; i < to; i++) {
            var record =
                    new ProducerRecord<>("orders", i % 2, "key" + i, i % 10 == 0 ? null : "pen");
            record.headers().add("shop", new byte[] {(byte) i});
            clients.producer().send(record).get();
        }
    }

    private static List<String> orders(Clients clients) {
        return clients.read("orders").stream()
                .map(one ->
                        "%s %s %s %s %s %s"
                                .formatted(
                                        one.partition(),
                                        one.offset(),
                                        one.timestamp(),
                                        one.key(),
                                        one.value(),
                                        one.headers()))
                .toList();
    }

    private String documented(String kafka) throws IOException {
        Path certs = cluster.file("certs");
        Files.writeString(
                certs.resolve("root-keystore.pem"),
                Files.readString(certs.resolve("root-key.pem"))
                        + Files.readString(certs.resolve("root.pem")));
        String settings =
                Files.readString(Path.of("../../docs/migrating.md"))
                        .split("```(properties)?")[1]
                        .replace("kafka.example.com:9092", kafka)
                        .replace("proglog.example.com:9092", servers)
                        .replace("certs/", certs + "/");
        assertThat(settings).doesNotContain("example.com");
        return settings;
    }

    private Program kafka(List<Integer> ports) throws Exception {
        String settings =
                """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://127.0.0.1:%1$s,CONTROLLER://127.0.0.1:%2$s
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@127.0.0.1:%2$s
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                log.dirs=%3$s
                """
                        .formatted(ports.getFirst(), ports.getLast(), directory.resolve("kafka"));
        start(
                        "kafka.tools.StorageTool",
                        settings,
                        "format",
                        "-t",
                        Uuid.randomUuid().toString(),
                        "-c")
                .result();
        return start("kafka.Kafka", settings);
    }
}
