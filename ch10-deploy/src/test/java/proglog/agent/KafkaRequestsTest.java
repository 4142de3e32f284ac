package proglog.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.storage.cli.LogCommand;
import proglog.topics.StoppedTopics;

/// Single requests to Kafka's port. They follow no change of leader, so the cluster has one node.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KafkaRequestsTest {

    private TestAgents agents;
    private TestKafka kafka;
    private Proglog root;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, List.of("a"));
        agents.start("a");
        root = agents.connect("root");
        root.logs().create("orders");
        try (Admin admin = kafka.admin("root")) { // waits for a coordinator
            admin.listConsumerGroupOffsets("any").partitionsToOffsetAndMetadata().get();
        }
    }

    @AfterAll
    void stop() {
        root.close();
        agents.close();
    }

    @Test
    void storesEachBatchOnceAndRefusesAGap() throws Exception {
        try (RawKafka raw = kafka.raw("a", Optional.of("root"))) {
            long producer = raw.newProducer();
            for (int sequence : new int[] {0, 20, 10, 0, 20}) {
                raw.produce("orders", RawKafka.batch(producer, sequence, 10));
            }
            assertThat(
                            List.of(
                                    raw.produced(),
                                    raw.produced(),
                                    raw.produced(),
                                    raw.produced(),
                                    raw.produced()))
                    .containsExactly("0", "OUT_OF_ORDER_SEQUENCE_NUMBER", "10", "0", "20");
        }
        assertThat(TestPartitions.values(root.log("orders")))
                .isEqualTo(IntStream.range(0, 30).mapToObj(String::valueOf).toList());
    }

    private static MemoryRecords batch(CompressionType type, Stream<String> values) {
        return MemoryRecords.withRecords(
                Compression.of(type).build(),
                values.map(value -> new SimpleRecord(7, value.getBytes(UTF_8)))
                        .toArray(SimpleRecord[]::new));
    }

    @ParameterizedTest
    @EnumSource
    void fetchesBatchesAsTheyWereSentBesideTheRecordsOfOurClient(CompressionType type)
            throws Exception {
        String topic = type.name;
        NamedLog log = root.logs().create(topic);
        MemoryRecords sent = batch(type, Stream.of("a", "b", "c"));
        try (RawKafka raw = kafka.raw("a", Optional.of("root"))) {
            raw.produce(topic, sent);
            assertThat(raw.produced()).isEqualTo("0");
            log.appendIfEndsAt(3, List.of(Message.of("x"), Message.of("y")));
            raw.produce(topic, sent);
            assertThat(raw.produced()).isEqualTo("5");

            List<RecordBatch> fromTheMiddle = raw.fetch(topic, 1, 10_000, 12);
            assertThat(fromTheMiddle).map(RecordBatch::baseOffset).containsExactly(0L, 3L, 5L);
            assertThat(fromTheMiddle.getLast().checksum()).isEqualTo(sent.firstBatch().checksum());
            assertThat(raw.fetch(topic, 0, 1, 12))
                    .as("without room")
                    .map(RecordBatch::nextOffset)
                    .containsExactly(3L);
            assertThat(raw.fetch(topic, 3, 1, 12))
                    .as("without room")
                    .map(RecordBatch::nextOffset)
                    .containsExactly(4L);
            assertThat(raw.fetch(topic, 5, 10_000, 4))
                    .as("before the protocol had zstd")
                    .map(RecordBatch::compressionType)
                    .containsExactly(type == CompressionType.ZSTD ? CompressionType.NONE : type);
        }
        assertThat(TestPartitions.values(log))
                .containsExactly("a", "b", "c", "x", "y", "a", "b", "c");
        assertThat(log.read(6).message()).isEqualTo(Message.of("b"));
        assertThat(dump(topic, "text")).contains("message 6  key null  value \"b\"");
        assertThat(dump(topic, "json")).contains("\"offset\":6,\"key\":null,\"value\":\"Yg==\"");
    }

    private String dump(String topic, String format) {
        Path files = agents.replicaLog("a", root.logs().describe(topic).getId());
        StringWriter out = new StringWriter();
        LogCommand.commandLine(StoppedTopics::unpack)
                .setOut(new PrintWriter(out))
                .execute("dump", "--records", "--output", format, files.toString());
        return out.toString();
    }

    @Test
    void storesAHugeBatchAsOneAndOurClientReadsAllOfIt() throws Exception {
        NamedLog log = root.logs().create("huge");
        List<String> values = IntStream.range(0, 30).mapToObj(String::valueOf).toList();
        try (RawKafka raw = kafka.raw("a", Optional.of("root"))) {
            raw.produce(
                    "huge",
                    batch(
                            CompressionType.ZSTD,
                            values.stream().map(value -> value + " ".repeat(1 << 20))));

            assertThat(raw.produced()).isEqualTo("0");
            assertThat(raw.fetch("huge", 29, 1 << 20, 12))
                    .map(RecordBatch::countOrNull)
                    .containsExactly(30);
        }
        assertThat(TestPartitions.values(log)).map(String::strip).isEqualTo(values);
    }

    // The consumer's next fetch may wait for longer than a test, and so may its close.
    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aConsumerClosesWithoutWaitingForItsFetch(String protocol) throws Exception {
        var _ = root.logs().create(protocol).append(Message.of("only"));
        try (var consumer =
                kafka.consumer(
                        "root",
                        "group.protocol",
                        protocol,
                        "fetch.max.wait.ms",
                        300_000,
                        "request.timeout.ms",
                        600_000)) {
            consumer.assign(List.of(new TopicPartition(protocol, 0)));
            assertThat(TestKafka.take(consumer, 1)).hasSize(1);

            consumer.close(CloseOptions.timeout(Duration.ofMinutes(10)));
        }
    }

    @Test
    void letsAClientJoinAndLeaveInTheLatestVersions() throws Exception {
        JoinGroupRequestData join =
                new JoinGroupRequestData()
                        .setGroupId("late")
                        .setSessionTimeoutMs(10_000)
                        .setProtocolType("consumer");
        join.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName("range"));
        try (RawKafka raw = kafka.raw("a", Optional.of("root"))) {
            String id = ((JoinGroupResponseData) raw.call(join, 9).data()).memberId();
            assertThat(raw.call(join.setMemberId(id), 9).errorCounts())
                    .containsOnlyKeys(Errors.NONE);

            var member = new LeaveGroupRequestData.MemberIdentity().setMemberId(id);
            var leave = new LeaveGroupRequestData().setGroupId("late").setMembers(List.of(member));
            assertThat(raw.call(leave, 5).errorCounts()).containsOnlyKeys(Errors.NONE);
            assertThat(raw.call(leave, 5).errorCounts()).containsKey(Errors.UNKNOWN_MEMBER_ID);
            assertThat((JoinGroupResponseData) raw.call(join, 9).data())
                    .returns(Errors.UNKNOWN_MEMBER_ID.code(), JoinGroupResponseData::errorCode)
                    .returns(id, JoinGroupResponseData::memberId);
            assertThat(raw.call(join.setGroupInstanceId(""), 5).errorCounts())
                    .containsOnlyKeys(Errors.INVALID_REQUEST);
        }
    }

    @Test
    void limitsOneGroupSoThatItLeavesRoomForOthers() throws Exception {
        JoinGroupRequestData join =
                new JoinGroupRequestData()
                        .setGroupId("fat")
                        .setSessionTimeoutMs(60_000)
                        .setProtocolType("consumer");
        join.protocols()
                .add(
                        new JoinGroupRequestData.JoinGroupRequestProtocol()
                                .setName("range")
                                .setMetadata(new byte[900_000]));
        try (RawKafka raw = kafka.raw("a", Optional.of("root"))) {
            assertThat(raw.call(join, 3).errorCounts()).containsOnlyKeys(Errors.NONE);
            assertThat(raw.call(join, 3).errorCounts())
                    .containsOnlyKeys(Errors.GROUP_MAX_SIZE_REACHED);
            assertThat(raw.call(join.setGroupId("other"), 3).errorCounts())
                    .containsOnlyKeys(Errors.NONE);
            assertThat(raw.call(join.setGroupId("x".repeat(256)), 3).errorCounts())
                    .containsOnlyKeys(Errors.INVALID_GROUP_ID);
        }
    }

    @Test
    void givesAClientWithoutTheRightNoRecordEvenIfItKnowsTheLeader() throws Exception {
        var partition = new FetchRequestData.FetchPartition().setPartitionMaxBytes(1000);
        var topic =
                new FetchRequestData.FetchTopic()
                        .setTopic("orders")
                        .setPartitions(List.of(partition));
        try (RawKafka raw = kafka.raw("a", Optional.of("nobody"))) {
            assertThat(raw.call(new FetchRequestData().setTopics(List.of(topic)), 12).errorCounts())
                    .containsKey(Errors.TOPIC_AUTHORIZATION_FAILED);
        }
    }

    @Test
    void answersNobodyWithoutACertificate() throws Exception {
        try (RawKafka raw = kafka.raw("a", Optional.empty())) {
            assertThatThrownBy(() -> raw.call(new ApiVersionsRequestData(), 0))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void endsTheConnectionOfAMalformedRequestAndNoOther() throws Exception {
        try (RawKafka good = kafka.raw("a", Optional.of("root"));
                RawKafka bad = kafka.raw("a", Optional.of("root"))) {
            bad.send(new ApiVersionsRequestData(), 0);
            bad.write(HexFormat.of().parseHex("0000000e" + "0003000100000001ffff" + "7fffffff"));

            assertThat(bad.receive().errorCounts()).containsOnlyKeys(Errors.NONE);
            assertThat(bad.isEnded()).isTrue();
            assertThat(good.call(new DescribeDelegationTokenRequestData(), 1).errorCounts())
                    .containsOnlyKeys(Errors.UNSUPPORTED_VERSION);
            assertThat(good.newProducer()).isPositive();
        }
    }
}
