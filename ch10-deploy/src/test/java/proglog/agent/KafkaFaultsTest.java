package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.Retention;

/// What Kafka's clients keep when nodes stop, and what a node with little memory survives.
@Tag("cluster")
final class KafkaFaultsTest {

    private static final TopicPartition FIRST = new TopicPartition("orders", 0);

    @TempDir private Path folder;

    @Test
    @Tag("long")
    void aGroupAndAProducerGoOnWhereTheirNodeHasStopped() throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a", "b", "c"));
            agents.startThree();
            try (Proglog root = agents.connect("root");
                    var producer = kafka.producer("root");
                    var consumer = kafka.staticMember("billing");
                    var restarted = kafka.staticMember("billing");
                    var newer =
                            kafka.consumer(
                                    "root", "group.id", "newer", "group.protocol", "consumer")) {
                root.logs().create("orders");
                consumer.subscribe(List.of("orders"));
                producer.send(new ProducerRecord<>("orders", "0")).get();
                assertThat(TestKafka.take(consumer, 1)).hasSize(1);
                consumer.commitSync();
                ConsumerGroupMetadata before = consumer.groupMetadata();
                newer.subscribe(List.of("orders"));
                assertThat(TestKafka.take(newer, 1)).hasSize(1);
                ConsumerGroupMetadata newerBefore = newer.groupMetadata();

                String coordinator = TestPartitions.awaitWhole(root, "kafka:groups", 3).getLeader();
                List<String> sent = send(producer, 1, 500);
                agents.stop(coordinator);
                assertReadsAndCommits(consumer, sent);
                assertThat(consumer.groupMetadata()).isEqualTo(before);
                assertReadsAndCommits(newer, sent);
                assertThat(newer.groupMetadata()).isEqualTo(newerBefore);

                // The first coordinator is still down. If it took the groups back between JoinGroup
                // and SyncGroup, the member would join once more, which is a rebalance.
                restarted.subscribe(List.of("orders"));
                assertReadsAndCommits(restarted, send(producer, 501, 501));
                assertThatThrownBy(consumer::commitSync)
                        .isInstanceOf(FencedInstanceIdException.class);
                agents.start(coordinator);

                TestPartitions.awaitWhole(root, "kafka:groups", 3);
                String leader = TestPartitions.awaitWhole(root, "orders", 3).getLeader();
                sent = send(producer, 502, 1000);
                agents.stop(leader);
                assertReadsAndCommits(restarted, sent);
                agents.start(leader);

                assertThat(restarted.groupMetadata().generationId())
                        .isEqualTo(before.generationId());
                assertThat(restarted.committed(Set.of(FIRST)).values())
                        .map(OffsetAndMetadata::offset)
                        .containsExactly(1001L);
                assertElectsThePreferredLeader(kafka);
            }
        }
    }

    @Test
    @Tag("long")
    void aStrictTopicNeedsAllReplicasAndWithAcks1AMajority() throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a", "b", "c"));
            // The three nodes share one heap, and must not hold an election over 16 MiB.
            List.of("a", "b", "c")
                    .forEach(node -> agents.settings(node).put(Setting.ELECTION_TIMEOUT, "3s"));
            agents.startThree();
            try (Proglog root = agents.connect("root")) {
                var settings = Map.of("min.insync.replicas", "3", "max.message.bytes", "16777216");
                root.logs().create("orders", Retention.getDefaultInstance(), 1, settings);
                // Another leader would hand the partition over to the preferred one.
                TestPartitions.awaitLedBy(root, "orders", "a");
                byte[] value = new byte[(16 << 20) - 74];
                MemoryRecords largest =
                        MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(value));
                assertThat(largest.sizeInBytes()).isEqualTo(16 << 20);
                try (RawKafka raw = kafka.raw("a", Optional.of("root"))) {
                    // Another node may have described the log, from newer reports.
                    Background.until(() -> raw.inSync("orders") == 3);
                    raw.produce("orders", largest);
                    assertThat(raw.produced()).isEqualTo("0");
                    assertThat(raw.fetch("orders", 0, 1, 12))
                            .map(RecordBatch::checksum)
                            .containsExactly(largest.firstBatch().checksum());
                    assertThat(root.log("orders").read(0).message().value().length())
                            .isEqualTo(value.length);

                    agents.stop("b");
                    MemoryRecords small = RawKafka.batch(raw.newProducer(), 0, 1);
                    raw.produce("orders", small);
                    assertThat(raw.produced()).startsWith("NOT_ENOUGH_REPLICAS");
                    raw.produce("orders", small);
                    assertThat(raw.produced()).isEqualTo("NOT_ENOUGH_REPLICAS");
                    raw.produce("orders", small, 1);
                    assertThat(raw.produced()).isEqualTo("1");

                    MemoryRecords alone = RawKafka.batch(raw.newProducer(), 0, 1);
                    agents.stop("c");
                    raw.produce("orders", alone, 1);
                    assertThat(raw.produced()).isIn("NOT_LEADER_OR_FOLLOWER", "REQUEST_TIMED_OUT");
                }
            }
        }
    }

    @Test
    @Tag("slow")
    void aCommitNeedsOnlyAMajorityOfAStrictTopic() throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a", "b", "c"));
            agents.startThree();
            try (Proglog root = agents.connect("root");
                    var producer = kafka.producer("root", "transactional.id", "app");
                    var consumer = kafka.consumer("root", "isolation.level", "read_committed")) {
                var settings = Map.of("min.insync.replicas", "3");
                root.logs().create("orders", Retention.getDefaultInstance(), 1, settings);
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "committed")).get();

                agents.stop("b");
                producer.commitTransaction();

                consumer.assign(List.of(FIRST));
                assertThat(TestKafka.take(consumer, 1))
                        .map(ConsumerRecord::value)
                        .containsExactly("committed");
            }
        }
    }

    @Test
    @Tag("slow")
    void aRecoveryOfTheGroupsAbortsAnOpenTransactionAndFencesItsProducer() throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a", "b", "c"));
            agents.startThree();
            try (Proglog root = agents.connect("root");
                    var producer =
                            kafka.producer(
                                    "root",
                                    "transactional.id",
                                    "app",
                                    "transaction.timeout.ms",
                                    600_000);
                    var plain = kafka.producer("root");
                    var consumer = kafka.consumer("root", "isolation.level", "read_committed")) {
                root.logs().create("orders");
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "undecided")).get();
                var groups = TestPartitions.awaitWhole(root, "kafka:groups", 3);
                TestPartitions.loseReplicas(agents, root, groups, List.of("a", "b"));

                root.logs().recover("kafka:groups");

                plain.send(new ProducerRecord<>("orders", "plain")).get();
                consumer.assign(List.of(FIRST));
                assertThat(TestKafka.take(consumer, 1))
                        .map(ConsumerRecord::value)
                        .containsExactly("plain");
                assertThatThrownBy(producer::commitTransaction)
                        .isInstanceOf(ProducerFencedException.class);
            }
        }
    }

    // Does not wait for the acknowledgements.
    private static List<String> send(Producer<String, String> producer, int first, int last) {
        List<String> values = IntStream.rangeClosed(first, last).mapToObj(String::valueOf).toList();
        for (String value : values) {
            var _ = producer.send(new ProducerRecord<>("orders", value));
        }
        return values;
    }

    private static void assertReadsAndCommits(
            KafkaConsumer<String, String> consumer, List<String> values) {
        assertThat(TestKafka.take(consumer, values.size()))
                .map(ConsumerRecord::value)
                .isEqualTo(values);
        consumer.commitSync();
    }

    // The election fails until the restarted replica is in sync.
    private static void assertElectsThePreferredLeader(TestKafka kafka) throws Exception {
        try (Admin admin = kafka.admin("root")) {
            Background.until(() ->
                    admin
                            .electLeaders(ElectionType.PREFERRED, null)
                            .partitions()
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join()
                            .values()
                            .stream()
                            .allMatch(Optional::isEmpty));
            assertThat(admin.describeTopics(List.of("orders")).allTopicNames().get().values())
                    .flatMap(topic -> topic.partitions())
                    .allMatch(one ->
                            one.leader() == null
                                    || one.leader().id() == one.replicas().getFirst().id());
        }
    }

    // A backup is made of snapshots, so the restored node has applied no command.
    @Test
    void aBackupHoldsSequencesTimesCommitsAndTheSettingsOfGroups() throws Exception {
        Path backup = folder.resolve("all.backup");
        var billing = new ConfigResource(ConfigResource.Type.GROUP, "billing");
        String session = "consumer.session.timeout.ms";
        long producer;
        try (TestAgents agents = TestAgents.in(Files.createDirectory(folder.resolve("first")))) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            agents.start("a");
            try (Proglog root = agents.connect("root");
                    Admin admin = kafka.admin("root");
                    RawKafka raw = kafka.raw("a", Optional.of("root"));
                    var timed = kafka.producer("root")) {
                admin.createTopics(List.of(TestKafka.topic("orders", 2))).all().get();
                timed.send(new ProducerRecord<>("orders", 0, 5000L, null, "timed")).get();
                producer = raw.newProducer();
                raw.produce("orders", RawKafka.batch(producer, 0, 10));
                assertThat(raw.produced()).isEqualTo("1");
                admin.alterConsumerGroupOffsets("billing", Map.of(FIRST, new OffsetAndMetadata(4)))
                        .all()
                        .get();
                admin.incrementalAlterConfigs(KafkaPortTest.setting(billing, session, "50000"))
                        .all()
                        .get();
                Backup.write(root.channel(), backup);
            }
        }
        try (TestAgents agents = TestAgents.in(Files.createDirectory(folder.resolve("second")))) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            assertThat(new Restore(agents.config("a")).from(backup)).contains("3 partitions");
            agents.start("a");
            try (var consumer = kafka.consumer("root", "group.id", "billing");
                    Admin admin = kafka.admin("root");
                    RawKafka raw = kafka.raw("a", Optional.of("root"))) {
                assertThat(admin.describeConfigs(List.of(billing)).all().get().values())
                        .map(config -> config.get(session).value())
                        .containsExactly("50000");
                assertThat(consumer.committed(Set.of(FIRST)))
                        .containsEntry(FIRST, new OffsetAndMetadata(4));
                assertThat(consumer.offsetsForTimes(Map.of(FIRST, 10L)).get(FIRST))
                        .returns(0L, OffsetAndTimestamp::offset)
                        .returns(5000L, OffsetAndTimestamp::timestamp);
                raw.produce("orders", RawKafka.batch(producer, 0, 10));
                raw.produce("orders", RawKafka.batch(producer, 10, 10));
                assertThat(List.of(raw.produced(), raw.produced())).containsExactly("1", "11");
            }
        }
    }

    @Test
    @Tag("slow") // quick: KafkaBatchTest, FrameReaderTest and MemoryPoolTest
    void aSmallHeapRefusesABombAndSlowsAFloodDown() throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            agents.settings("a").put(Setting.KAFKA_PLAINTEXT, "true");
            agents.settings("a").put(Setting.KAFKA_AUTO_CREATE, "1");
            List<String> small =
                    List.of("env", "JAVA_TOOL_OPTIONS=-Xmx96m -XX:+ExitOnOutOfMemoryError");
            try (ServeProcess node = ServeProcess.start(folder, small, agents.settings("a"));
                    var producer = kafka.producer("root", "security.protocol", "PLAINTEXT")) {
                producer.send(new ProducerRecord<>("orders", "creates the topic")).get();
                MemoryRecords large =
                        MemoryRecords.withRecords(
                                Compression.NONE, new SimpleRecord(new byte[1 << 20]));
                List<Background<List<String>>> clients = new ArrayList<>();
                for (int i = 0; i < 16; i++) {
                    MemoryRecords batch = i == 0 ? bomb() : large;
                    clients.add(Background.start(() -> flood(kafka.port("a"), batch)));
                }
                for (int i = 0; i < clients.size(); i++) {
                    String wanted = i == 0 ? "MESSAGE_TOO_LARGE" : "\\d+";
                    assertThat(clients.get(i).result())
                            .as(node.complained())
                            .allMatch(result -> result.matches(wanted));
                }
            }
        }
    }

    // Frames of zstd may follow each other. These 2,048 have a MiB of zeros each.
    private static MemoryRecords bomb() {
        MemoryRecords one =
                MemoryRecords.withRecords(
                        Compression.zstd().build(), new SimpleRecord(new byte[1 << 20]));
        int header = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
        ByteBuffer all =
                ByteBuffer.allocate(header + 2048 * (one.sizeInBytes() - header)).position(header);
        while (all.hasRemaining()) {
            all.put(one.buffer().position(header));
        }
        DefaultRecordBatch.writeHeader(
                all.clear(),
                0,
                2047,
                all.capacity(),
                RecordBatch.MAGIC_VALUE_V2,
                CompressionType.ZSTD,
                TimestampType.CREATE_TIME,
                0,
                0,
                -1,
                (short) -1,
                -1,
                false,
                false,
                false,
                -1,
                2048);
        return MemoryRecords.readableRecords(all.clear());
    }

    private static List<String> flood(int port, MemoryRecords batch) throws IOException {
        List<String> results = new ArrayList<>();
        try (RawKafka raw = new RawKafka(new Socket(InetAddress.getLoopbackAddress(), port))) {
            for (int i = 0; i < 10; i++) {
                raw.produce("orders", batch);
            }
            while (results.size() < 10) {
                results.add(raw.produced());
            }
        }
        return results;
    }

    @Test
    void isOffByDefaultAndHasPlaintextOnlyOnLoopback() throws IOException {
        try (TestAgents agents = TestAgents.in(folder)) {
            assertThat(agents.config("a").kafka()).isEmpty();

            Map<Setting, String> settings = agents.settings("a");
            settings.putAll(
                    Map.of(
                            Setting.KAFKA_PORT,
                            "9092",
                            Setting.BIND_ADDR,
                            "0.0.0.0",
                            Setting.ADVERTISE_ADDR,
                            "inside"));
            settings.put(Setting.ADVERTISE_RPC_ADDR, "outside:1");
            assertThat(agents.config("a").kafka().orElseThrow().listeners().getFirst().advertised())
                    .hasToString("outside:9092");

            settings.put(Setting.KAFKA_PLAINTEXT, "true");
            assertThatThrownBy(() -> agents.config("a")).hasMessageContaining("loopback");
        }
    }
}
