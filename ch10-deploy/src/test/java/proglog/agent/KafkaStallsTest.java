package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Background;

/// Clients that stall or ask for much, beside a healthy one of the same principal. The node has a
/// process with a small heap, and the crowds would keep its memory for longer than a test may take.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
final class KafkaStallsTest {

    private static final int MIB = 1 << 20;

    private final List<RawKafka> open = new ArrayList<>();
    private TestAgents agents;
    private TestKafka kafka;
    private ServeProcess node;

    private interface Sending {
        void run(RawKafka raw) throws IOException;
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, List.of("a"));
        agents.settings("a").put(Setting.KAFKA_PLAINTEXT, "true");
        agents.settings("a").put(Setting.KAFKA_AUTO_CREATE, "99");
        agents.settings("a").put(Setting.MAX_LOG_COPIES, "64");
        List<String> small =
                List.of("env", "JAVA_TOOL_OPTIONS=-Xmx256m -XX:+ExitOnOutOfMemoryError");
        node = ServeProcess.start(folder, small, agents.settings("a"));
        awaitLogged("listening for Kafka's clients");
        try (Admin admin = Admin.create(kafka.settings("root", "security.protocol", "PLAINTEXT"))) {
            List<String> names = List.of("live", "empty", "large", "packed");
            admin.createTopics(names.stream().map(name -> TestKafka.topic(name, 1)).toList())
                    .all()
                    .get();
            admin.listConsumerGroupOffsets("any").partitionsToOffsetAndMetadata().get();
        }
        assertThat(produce("live", plain(MIB))).isEqualTo("0");
    }

    @AfterEach
    void disconnect() throws IOException {
        for (RawKafka raw : open) {
            raw.close();
        }
        open.clear();
    }

    @AfterAll
    void stop() throws InterruptedException {
        node.close();
        agents.close();
    }

    private RawKafka connect() throws IOException {
        open.add(new RawKafka(new Socket(InetAddress.getLoopbackAddress(), kafka.port("a"))));
        return open.getLast();
    }

    private void crowd(int count, Sending sending) throws IOException {
        for (int i = 0; i < count; i++) {
            RawKafka raw = connect();
            Thread.startVirtualThread(() -> {
                try {
                    sending.run(raw);
                } catch (IOException _) {
                    // the node has cut it off, or the test has ended
                }
            });
        }
    }

    private static MemoryRecords plain(int bytes) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[bytes]));
    }

    private static MemoryRecords packed(long producer, int sequence, int count, int bytes) {
        SimpleRecord[] records =
                Collections.nCopies(count, new SimpleRecord(new byte[bytes]))
                        .toArray(SimpleRecord[]::new);
        return MemoryRecords.withIdempotentRecords(
                Compression.zstd().build(), producer, (short) 0, sequence, records);
    }

    private static FetchRequestData fetch(String topic, int partitions, int waitMillis) {
        var partition = new FetchRequestData.FetchPartition().setPartitionMaxBytes(MIB);
        var asked =
                new FetchRequestData.FetchTopic()
                        .setTopic(topic)
                        .setPartitions(Collections.nCopies(partitions, partition));
        return new FetchRequestData()
                .setMinBytes(1)
                .setMaxWaitMs(waitMillis)
                .setTopics(List.of(asked));
    }

    private String produce(String topic, MemoryRecords batch) throws IOException {
        RawKafka raw = connect();
        raw.produce(topic, batch);
        return raw.produced();
    }

    private void assertServes() throws IOException {
        assertThat(produce("live", plain(10_000))).matches("\\d+");
        assertThat(produce("live", plain(MIB))).matches("\\d+");
        FetchResponse fetched = (FetchResponse) connect().call(fetch("live", 1, 0), 12);
        assertThat(
                        fetched.data()
                                .responses()
                                .getFirst()
                                .partitions()
                                .getFirst()
                                .records()
                                .sizeInBytes())
                .isGreaterThan(MIB);
    }

    private void awaitLogged(String text) {
        Background.until(() -> (node.printed() + node.complained()).contains(text));
    }

    @ParameterizedTest
    @CsvSource({"16777216, 6, 100", "16777216, 16000000, 16", "1000000, 900000, 200"})
    void requestsThatStopDelayNoOther(int length, int sent, int count) throws IOException {
        byte[] start = ByteBuffer.allocate(sent).putInt(length).array();
        crowd(count, raw -> raw.write(start));
        assertServes();
        if (sent > Integer.BYTES + Short.BYTES) {
            awaitLogged("the client sends a request of");
            assertServes();
        }
    }

    @Test
    void honestLargeRequestsAreAllStored() throws Exception {
        MemoryRecords batch = plain(7 * MIB);
        List<Background<String>> producers = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            RawKafka raw = connect();
            producers.add(
                    Background.start(() -> {
                        raw.produce("large", batch);
                        return raw.produced();
                    }));
        }
        for (Background<String> producer : producers) {
            assertThat(producer.result()).matches("\\d+");
        }
    }

    @Test
    void responsesThatAreNotReadDelayNoOther() throws IOException {
        crowd(
                60,
                raw -> {
                    for (int i = 0; i < 12; i++) {
                        raw.send(fetch("live", 4, 0), 12);
                    }
                });
        awaitLogged("closing the connection of (plaintext) at 127.0.0.1:");
        awaitLogged("the client reads a response of");
        assertServes();
    }

    @Test
    void longPollsAreAnsweredEarlyWhenOthersNeedTheirMemory() throws IOException {
        RawKafka first = connect();
        first.send(fetch("empty", 5000, 600_000), 12);
        crowd(30, raw -> raw.send(fetch("empty", 4000, 600_000), 12));

        assertServes();
        assertThat(first.receive().errorCounts()).containsOnlyKeys(Errors.NONE);
    }

    @Test
    void joinsThatWaitForARebalanceDelayNoOther() throws IOException {
        JoinGroupRequestData join =
                new JoinGroupRequestData()
                        .setGroupId("slow")
                        .setSessionTimeoutMs(600_000)
                        .setRebalanceTimeoutMs(600_000)
                        .setProtocolType("consumer");
        join.protocols()
                .add(
                        new JoinGroupRequestData.JoinGroupRequestProtocol()
                                .setName("range")
                                .setMetadata(new byte[45_000]));
        assertThat(connect().call(join, 3).errorCounts()).containsOnlyKeys(Errors.NONE);
        crowd(40, raw -> raw.send(join, 3));

        awaitLogged("for a rebalance");
        assertServes();
    }

    @Test
    void idleConnectionsMakeWayForANewOne() throws IOException {
        RawKafka used = connect();
        assertThat(used.newProducer()).isPositive();
        for (int i = 0; i < 1010; i++) {
            connect();
        }

        assertServes();
        assertThat(used.newProducer()).isPositive();
        awaitLogged("closing the longest-idle connection of a client without a request");
    }

    @Test
    void storesHugeCompressedBatchesOnceAndInOrder() throws IOException {
        RawKafka raw = connect();
        long producer = raw.newProducer();
        List<MemoryRecords> batches =
                List.of(
                        RawKafka.batch(producer, 0, 10),
                        packed(producer, 10, 80, MIB),
                        packed(producer, 90, 1, 9 * MIB),
                        packed(producer, 91, 250_000, 1));
        for (int attempt = 0; attempt < 2; attempt++) {
            List<String> offsets = new ArrayList<>();
            for (MemoryRecords batch : batches) {
                raw.produce("packed", batch);
                offsets.add(raw.produced());
            }
            assertThat(offsets).containsExactly("0", "10", "90", "91");
        }
        raw.produce("packed", packed(-1, -1, 30, MIB), 0);
        raw.produce("packed", plain(1));
        assertThat(raw.produced()).isEqualTo("250121");
    }

    @Test
    void logsTheRefusalsThatAClientIsNotTold() throws IOException {
        RawKafka raw = connect();
        var topic = new MetadataRequestData.MetadataRequestTopic().setName("wide");
        assertThat(raw.call(new MetadataRequestData().setTopics(List.of(topic)), 12).errorCounts())
                .containsKey(Errors.INVALID_TOPIC_EXCEPTION);
        awaitLogged("the topic 'wide' is not created on first use");

        raw.call(new JoinGroupRequestData().setGroupId("hasty").setSessionTimeoutMs(1), 3);
        awaitLogged("set session.timeout.ms");

        raw.produce("live", packed(-1, -1, 1, 17 * MIB), 0);
        assertThat(raw.isEnded()).isTrue();
        awaitLogged("a batch with acks=0 for partition 0 of 'live' has failed");
        awaitLogged("and a record 16777216; lower batch.size");
    }
}
