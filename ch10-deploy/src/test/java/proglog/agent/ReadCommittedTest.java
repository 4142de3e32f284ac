package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.cli.TestCommands;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.loadbalance.TopicConsumer;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.Retention;
import proglog.v1.ConsumeRequest;
import proglog.v1.GetOffsetsRequest;

/// Our own clients read committed records from four nodes, of which one has no replica. Each test
/// begins with a topic of the records aborted, committed, aborted, committed, aborted, undecided.
/// They have the even offsets, and their markers the odd ones.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
final class ReadCommittedTest {

    private static final List<String> NODES = List.of("a", "b", "c", "d");

    private TestAgents agents;
    private TestKafka kafka;
    private Proglog root;
    private KafkaProducer<String, String> producer;
    private NamedLog committed;
    private int tests;
    private String name = "";

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, NODES);
        Path policy =
                Files.writeString(
                        folder.resolve("policy.csv"),
                        Files.readString(Path.of(agents.settings("a").get(Setting.ACL_POLICY_FILE)))
                                + "\np, nobody, logs/*, consume\n");
        NODES.forEach(node -> agents.settings(node).put(Setting.ACL_POLICY_FILE, "" + policy));
        agents.startThree();
        var _ = agents.start("d");
        root = agents.connect("root");
    }

    @BeforeEach
    void write() throws IOException {
        name = "orders-" + ++tests;
        committed = root.logs().create(name);
        producer =
                kafka.producer("root", "transactional.id", name + "-app", "retry.backoff.ms", 10);
        producer.initTransactions();
        for (int ended = 0; ended < 5; ended++) {
            begin(1);
            if (ended % 2 == 0) {
                producer.abortTransaction();
            } else {
                producer.commitTransaction();
            }
        }
        begin(1);
    }

    @AfterEach
    void closeProducer() {
        producer.close();
    }

    @AfterAll
    void stop() {
        root.close();
        agents.close();
    }

    private void begin(int records) {
        producer.beginTransaction();
        for (int i = 0; i < records; i++) {
            var _ = producer.send(new ProducerRecord<>(name, "4711", "pen"));
        }
        producer.flush();
    }

    @Test
    void aClientStopsAtTheLastCommittedRecordAndContinuesAtItsSavedPosition() throws Exception {
        assertThat(committed.append(Message.of("ink"))).isEqualTo(11);
        assertThat(committed.offsets()).isEqualTo(new OffsetRange(0, 7));
        assertThat(committed.read(6).offset()).isEqualTo(6);
        for (long hidden : List.of(0L, 1L, 3L, 4L, 7L, 8L, 10L, 11L)) {
            assertThatThrownBy(() -> committed.read(hidden))
                    .isInstanceOf(OffsetOutOfRangeException.class);
        }
        assertThat(committed.values().log().offsets()).isEqualTo(new OffsetRange(0, 7));
        assertThat(committed.readUncommitted().read(10).offset()).isEqualTo(10);
        assertThat(committed.readUncommitted().readCommitted()).isSameAs(committed);
        assertThat(readToTheEnd()).containsExactly(2L, 6L);
        assertThat(readToTheEnd()).isEmpty();

        try (var follower = committed.consumer("audit")) {
            assertThat(follower.poll(Duration.ofMillis(50))).isEmpty();
            producer.commitTransaction();
            assertThat(follower.next().offset()).isEqualTo(10);
            assertThat(follower.next().offset()).isEqualTo(11);
            begin(1000);
            producer.abortTransaction();
            begin(1);
            producer.commitTransaction();
            assertThat(follower.next().offset()).isEqualTo(1014);
        }
    }

    @Test
    void aClientCrossesACompactedGapAndStillStopsBeforeTheOpenTransaction() throws Exception {
        compact();

        assertThat(readToTheEnd()).containsExactly(6L);
        producer.commitTransaction();
        Background.until(() -> committed.offsets().next() == 11);
        assertThat(readToTheEnd()).containsExactly(10L);
    }

    private void compact() throws Exception {
        try (Admin admin = kafka.admin("root")) {
            var eager =
                    Stream.of(
                                    new ConfigEntry("cleanup.policy", "compact,delete"),
                                    new ConfigEntry("max.compaction.lag.ms", "1"))
                            .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                            .toList();
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, name), eager))
                    .all()
                    .get();
        }
        for (String node : NODES) {
            String superseded = "/logs/%s/records/2".formatted(name);
            Background.until(() -> agents.admin(node, superseded).statusCode() == 404);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE) // it stops a node
    void allNodesShowTheSameFiguresEverywhere() throws Exception {
        assertThat(readToTheEnd()).hasSize(2);
        var _ =
                TestCommands.run(
                        agents.agent("a").rpcAddress(),
                        agents.certificates(),
                        "positions",
                        "audit",
                        "--topic",
                        name,
                        "--reset",
                        "first");
        try (Admin admin = kafka.admin("root")) {
            admin.alterConsumerGroupOffsets(
                            name, Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
        ShownFigures shown = new ShownFigures(agents, kafka, name);
        List<String> up = new ArrayList<>(NODES);
        List<String> inSync = new ArrayList<>(TestPartitions.nodes(root.logs().describe(name)));

        compact();
        shown.await(up, 7, inSync); // with compacted offsets, but without the open transaction

        var _ = root.logs().trim(name, 6);
        producer.commitTransaction();
        shown.await(up, 5, inSync);

        var _ = root.logs().configure(name, Retention.newBuilder().setAgeMillis(1).build());
        String stopped = root.logs().describe(name).getLeader();
        agents.stop(stopped);
        up.remove(stopped);
        inSync.remove(stopped);
        shown.await(up, 0, inSync);
    }

    @Test
    void aClientKeepsItsPositionIfATrimDeletesOnlyMarkersAndAbortedRecordsAfterIt()
            throws Exception {
        assertThat(readToTheEnd()).containsExactly(2L, 6L);
        var _ = root.logs().trim(name, 10);
        for (String node : NODES) {
            String deleted = "/logs/%s/read_committed/records/6".formatted(name);
            Background.until(() -> agents.admin(node, deleted).statusCode() != 200);
        }

        assertThat(readToTheEnd()).isEmpty();
        assertThat(consume("--log").lines()).doesNotContain("pen");
        assertThat(consume("--topic").lines()).doesNotContain("pen");
        assertThat(committed.offsets()).isEqualTo(new OffsetRange(7, 7));
        producer.commitTransaction();
        Background.until(() -> committed.offsets().next() == 11);
        assertThat(readToTheEnd()).containsExactly(10L);
    }

    private String consume(String option) {
        return TestCommands.run(
                agents.agent("a").rpcAddress(),
                agents.certificates(),
                "consume",
                option + "=" + name,
                "--name=audit");
    }

    private List<Long> readToTheEnd() throws InterruptedException {
        List<Long> offsets = new ArrayList<>();
        try (TopicConsumer consumer = root.topic(name).consumer("audit")) {
            consumer.stopAtEnd();
            while (consumer.hasNext()) {
                offsets.add(consumer.next().offset());
            }
            consumer.save();
        }
        return offsets;
    }

    @Test
    void everyNodeServesCommittedRecordsOverGrpcAndHttpAndMarksTheOthers() throws IOException {
        for (String node : NODES) {
            ManagedChannel channel =
                    Grpc.newChannelBuilder(
                                    "127.0.0.1:" + agents.agent(node).rpcAddress().getPort(),
                                    agents.credentials("root"))
                            .build();
            try {
                var stream =
                        naming(channel, "proglog-read-committed")
                                .consumeStream(ConsumeRequest.getDefaultInstance());
                assertThat(stream.next().getRecord().getOffset()).isEqualTo(2);
                assertThat(stream.next().getRecord().getOffset()).isEqualTo(6);
                var both = naming(channel, "proglog-read-committed", "proglog-log");
                assertThatThrownBy(() -> both.getOffsets(GetOffsetsRequest.getDefaultInstance()))
                        .hasMessageContaining("leave proglog-log out");
            } finally {
                channel.shutdownNow();
            }
            assertThat(List.of(4, 6, 7, 10))
                    .map(offset -> "/logs/%s/read_committed/records/%s".formatted(name, offset))
                    .map(path -> agents.admin(node, path).statusCode())
                    .containsExactly(404, 200, 404, 404);
            assertThat(
                            List.of(
                                    "records/4",
                                    "records/6",
                                    "read_uncommitted/records/4",
                                    "read_uncommitted/records/5"))
                    .map(path ->
                            agents.admin(node, "/logs/%s/%s".formatted(name, path)).statusCode())
                    .containsExactly(404, 200, 200, 404);
            for (String path : List.of("topics/%s/records", "logs/%s/latest")) {
                assertThat(agents.admin(node, "/console/" + path.formatted(name)).body())
                        .containsPattern("(?s)\"offset\":10,.*\"undecided\".*\"offset\":8,")
                        .containsPattern("(?s)(.*?\"outcome\":\"aborted\"){3}")
                        .doesNotContainPattern("(?s)(.*?\"outcome\"){5}");
            }
        }
    }

    private LogsGrpc.LogsBlockingStub naming(ManagedChannel channel, String... keys) {
        Metadata headers = new Metadata();
        for (String key : keys) {
            headers.put(Metadata.Key.of(key, Metadata.ASCII_STRING_MARSHALLER), name);
        }
        return LogsGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    @Test
    void theOpenTransactionIsDescribedAndMeasuredButIsNoLag() throws Exception {
        LogInfo info = root.logs().describe(name);
        assertThat(info.getLastStableOffset()).isEqualTo(10);
        assertThat(info.getTransactionalId()).isEqualTo(name + "-app");
        try (Proglog reader = agents.connect("nobody")) {
            assertThat(reader.logs().describe(name).getLastStableOffset()).isEqualTo(10);
            assertThat(reader.logs().describe(name) + " " + reader.logs().list())
                    .doesNotContain("-app");
        }
        assertThat(agents.admin("a", "/console/topics/" + name).body())
                .contains("\"id\":\"%s-app\"".formatted(name), "\"lastStable\":10");

        assertThat(readToTheEnd()).hasSize(2);
        Background.until(() -> series("proglog_logs_stable_lag").equals(List.of(1.0, 1.0, 1.0)));
        assertThat(series("proglog_logs_transaction_age_seconds")).anyMatch(age -> age > 0);
        assertThat(series("proglog_consumer_lag")).containsExactly(0.0);
        assertThat(agents.admin("a", "/console/topics/" + name + "/positions").body())
                .contains("\"lag\":0");

        producer.commitTransaction();
        Background.until(() -> series("proglog_consumer_lag").equals(List.of(4.0)));
        assertThat(root.logs().describe(name).hasLastStableOffset()).isFalse();
    }

    private List<Double> series(String metric) {
        return NODES.stream()
                .flatMap(node -> agents.admin(node, "/metrics").body().lines())
                .filter(line -> line.startsWith(metric + "{") && line.contains('"' + name + '"'))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' '))))
                .toList();
    }
}
