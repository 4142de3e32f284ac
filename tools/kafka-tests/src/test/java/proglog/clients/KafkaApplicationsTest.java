package proglog.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.FreePorts;

/// Kafka Streams, Kafka Connect, MirrorMaker 2, and the calls of Flink's and Iceberg's sinks,
/// against one cluster of three nodes with TLS.
@Tag("external")
@Tag("cluster")
@Tag("minutes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class KafkaApplicationsTest {

    private static final String CHANGELOG = "wordcount-words-changelog";

    private Path directory;
    private LocalCluster cluster;
    private String clientSettings;
    private String servers;
    private Applications applications;
    private Clients proglog;

    @BeforeAll
    void up(@TempDir Path scratch) throws Exception {
        directory = scratch;
        cluster = new LocalCluster(directory);
        applications = Applications.download(cluster, directory);
        cluster.proglog("up");
        clientSettings = Files.readString(cluster.file("client.properties"));
        Properties settings = cluster.clientSettings();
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
    void theManualsProgramCommitsItsInvoicesWithItsOffset() throws Exception {
        var topics =
                List.of(
                        new NewTopic("sales", 1, (short) 3),
                        new NewTopic("invoices", 1, (short) 3));
        proglog.admin().createTopics(topics).all().get();
        proglog.producer().send(new ProducerRecord<>("sales", "2 pencils")).get();
        String source =
                Path.of("../../examples/clients/kafka/Invoices.java").toAbsolutePath().toString();

        try (Program invoices =
                cluster.start(
                        "",
                        Program.java("", source, cluster.file("client.properties").toString()))) {
            invoices.await(() -> invoices.printed().contains("committed 1"));
        }

        Background.until(() -> !proglog.values("invoices").isEmpty());
        assertThat(proglog.values("invoices")).containsExactly("invoice for 2 pencils");
        assertThat(
                        proglog.admin()
                                .listConsumerGroupOffsets("invoicing")
                                .partitionsToOffsetAndMetadata()
                                .get()
                                .values())
                .map(OffsetAndMetadata::offset)
                .containsExactly(1L);
    }

    @Test
    void flinksSinkCommitsItsCheckpointAndAbortsTheRestAfterAFailure() throws Exception {
        proglog.admin().createTopics(List.of(new NewTopic("flink", 1, (short) 3))).all().get();
        Object checkpoint;
        try (FlinkProducer pooled = new FlinkProducer(cluster.clientSettings())) {
            pooled.precommit("sink-0-1", "committed");
            pooled.commitTransaction();
            pooled.precommit("sink-0-2", "checkpointed");
            checkpoint = pooled.producerIdAndEpoch();
        }
        try (FlinkProducer lingering = new FlinkProducer(cluster.clientSettings())) {
            lingering.precommit("sink-0-3", "lingering");
        }
        assertThat(FlinkProducer.listOngoing(proglog.admin(), new TopicPartition("flink", 0)))
                .containsExactlyInAnyOrder("sink-0-2", "sink-0-3");

        for (int recovery = 0; recovery < 2; recovery++) { // each repeats the commit
            try (FlinkProducer committer = new FlinkProducer(cluster.clientSettings())) {
                committer.resume("sink-0-2", checkpoint);
                committer.commitTransaction();
            }
        }
        try (FlinkProducer pooled = new FlinkProducer(cluster.clientSettings())) {
            assertThat(pooled.probe("sink-0-3")).isPositive();
            assertThat(pooled.probe("sink-0-4")).as("the epoch of an unused id").isZero();
            pooled.precommit("sink-0-3", "repeated");
            checkpoint = pooled.producerIdAndEpoch();
            pooled.commitTransaction();
        }
        try (FlinkProducer committer = new FlinkProducer(cluster.clientSettings())) {
            committer.resume("sink-0-3", checkpoint); // which its writer has committed
            committer.commitTransaction();
        }

        Background.until(() -> proglog.values("flink").contains("repeated"));
        assertThat(proglog.values("flink"))
                .containsExactly("committed", "checkpointed", "repeated");
    }

    // The group's consumer never commits. Early versions of the sink name only its group.
    @Test
    void icebergsSinkCommitsTheOffsetsOfConnectsGroupWithItsControlEvents() throws Exception {
        proglog.admin()
                .createTopics(
                        List.of(
                                new NewTopic("control", 1, (short) 3),
                                new NewTopic("rows", 1, (short) 3)))
                .all()
                .get();
        Properties settings = cluster.clientSettings();
        settings.putAll(
                Map.of(
                        "group.id",
                        "connect-iceberg",
                        "enable.auto.commit",
                        "false",
                        "transactional.id",
                        "worker-" + Uuid.randomUuid()));
        var rows = new TopicPartition("rows", 0);
        try (Clients task = Clients.connect(settings)) {
            var withoutMember = task.consumer().groupMetadata();
            task.consumer().subscribe(List.of("rows"));
            Background.until(() ->
                    task.consumer().poll(Duration.ofMillis(50)).isEmpty()
                            && !task.consumer().assignment().isEmpty());
            // Otherwise committed() could return the response to the request that poll has begun.
            assertThat(task.consumer().position(rows)).isZero();
            task.producer().initTransactions();
            long offset = 0;
            for (var group : List.of(withoutMember, task.consumer().groupMetadata())) {
                var offsets = Map.of(rows, new OffsetAndMetadata(++offset));
                task.producer().beginTransaction();
                var _ = task.producer().send(new ProducerRecord<>("control", "written " + offset));
                task.producer().sendOffsetsToTransaction(offsets, group);
                task.producer().commitTransaction();

                assertThat(task.consumer().committed(offsets.keySet())).isEqualTo(offsets);
            }
        }

        Background.until(() -> proglog.values("control").size() >= 2);
        assertThat(proglog.values("control")).containsExactly("written 1", "written 2");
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
        return applications.start(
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
    void connectKeepsItsConnectorsAndOffsetsThroughARestart() throws Exception {
        Path in = Files.writeString(directory.resolve("source.txt"), "1\n2\n3\n");
        Path out = Files.createFile(directory.resolve("sink.txt"));
        String rest = "http://127.0.0.1:" + FreePorts.any();
        try (Program worker = applications.worker(rest, "")) {
            worker.await(() -> Applications.putConnector(rest, "FileStreamSink", out, ""));
            worker.await(() -> Applications.putConnector(rest, "FileStreamSource", in, ""));
            worker.await(() -> Files.readString(out).equals("1\n2\n3\n"));
            worker.stop();
        }

        cluster.proglog("down");
        cluster.proglog("up");
        Files.writeString(in, "4\n5\n", StandardOpenOption.APPEND);
        try (Program worker = applications.worker(rest, "")) {
            worker.await(() -> Files.readString(out).endsWith("5\n"));
        }

        assertThat(out).hasSameTextualContentAs(in);
    }

    @Test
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
                    applications.start(
                            "org.apache.kafka.connect.mirror.MirrorMaker", documented(address))) {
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
        return Files.readString(Path.of("../../examples/move-from-kafka/mirror.properties"))
                        .replace("local-cluster/certs/", certs + "/")
                + "old.bootstrap.servers = %s\nproglog.bootstrap.servers = %s\n"
                        .formatted(kafka, servers);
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
        applications
                .start(
                        "kafka.tools.StorageTool",
                        settings,
                        "format",
                        "-t",
                        Uuid.randomUuid().toString(),
                        "-c")
                .result();
        return applications.start("kafka.Kafka", settings);
    }
}
