package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.grpc.NotPermittedException;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageConsumer;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.Retention;
import proglog.v1.ConsumeRequest;

/// Compaction and trimming on three nodes.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CompactedTopicTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final Map<String, String> EAGER =
            Map.of(
                    "cleanup.policy",
                    "compact,delete",
                    "max.compaction.lag.ms",
                    "1",
                    "delete.retention.ms",
                    "1",
                    "retention.ms",
                    "1");

    private TestAgents agents;
    private TestKafka kafka;
    private Proglog client;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, NODES);
        agents.startThree();
        client = agents.connect("root");
    }

    @AfterAll
    void stop() {
        client.close();
        agents.close();
    }

    // The topic keeps its limit of age, which must no longer apply.
    private NamedLog createCompacted(String name) {
        Retention usual = Retention.getDefaultInstance();
        NamedLog log = client.logs().create(name, usual, 1, EAGER);
        client.logs().configure(name, usual, Map.of("cleanup.policy", "compact"), Set.of());
        return log;
    }

    // The offsets below `end` in a stream of the node's replica.
    private List<Long> offsetsOn(String node, String log, long end, boolean acceptsGaps) {
        Metadata named = new Metadata();
        named.put(Metadata.Key.of("proglog-log", Metadata.ASCII_STRING_MARSHALLER), log);
        ManagedChannel channel =
                assertDoesNotThrow(() ->
                        Grpc.newChannelBuilder(
                                        "127.0.0.1:" + agents.agent(node).rpcAddress().getPort(),
                                        agents.credentials("root"))
                                .build());
        try {
            var stream =
                    LogsGrpc.newBlockingStub(channel)
                            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(named))
                            .withDeadlineAfter(Duration.ofSeconds(30))
                            .consumeStream(
                                    ConsumeRequest.newBuilder()
                                            .setAcceptsGaps(acceptsGaps)
                                            .setMaxBatchBytes(1000)
                                            .build());
            List<Long> offsets = new ArrayList<>();
            while (!offsets.contains(end - 1)) {
                stream.next()
                        .getBatchesList()
                        .forEach(batch ->
                                LongStream.range(0, batch.getValuesCount())
                                        .forEach(i -> offsets.add(batch.getFirstOffset() + i)));
            }
            return offsets;
        } finally {
            channel.shutdownNow();
        }
    }

    // Whether any file of the replica has `text`, in its snapshot too.
    private boolean stores(String node, LogInfo log, String text) {
        try (Stream<Path> files = Files.walk(TestPartitions.directory(agents, node, log))) {
            for (Path file :
                    files.filter(path -> path.toString().matches(".*(store|compacted)")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | UncheckedIOException _) { // a file has just been deleted
            return true;
        }
    }

    @Test
    @Tag("long")
    void aKeyStaysDeletedOnAReplicaThatMissedItsTombstoneAndInABackup(@TempDir Path folder)
            throws Exception {
        NamedLog log = createCompacted("accounts");
        log.append(Message.of("a secret").withKey("closed"));
        log.append(Message.of("kept").withKey("quiet"));
        LogInfo info = TestPartitions.awaitWhole(client, "accounts", 3);
        Background.until(
                () -> Files.exists(agents.replicaLog("c", info.getId()).resolve("compacted")));
        agents.stop("c");
        log.append(Message.of(Bytes.NULL).withKey("closed"));
        log.append(Message.of("first").withKey("busy"));
        log.append(Message.of("second").withKey("busy"));
        Background.until(() -> !stores("a", info, "closed") && !stores("b", info, "closed"));
        assertThat(stores("c", info, "a secret")).isTrue();

        agents.start("c");
        TestPartitions.awaitWhole(client, "accounts", 3);
        Background.until(() -> !stores("c", info, "a secret"));
        Background.until(() -> offsetsOn("c", "accounts", 5, true).equals(List.of(1L, 4L)));

        Backup.write(client.channel(), folder.resolve("backup"));
        try (TestAgents others = TestAgents.in(folder)) {
            new Restore(others.config("a")).from(folder.resolve("backup"));
            others.start("a");
            try (Proglog restored = others.connect("root");
                    MessageConsumer consumer = restored.log("accounts").consumer(0)) {
                assertThat(consumer.next().message())
                        .isEqualTo(Message.of("kept").withKey("quiet"));
                assertThat(consumer.next().offset()).isEqualTo(4);
                assertThat(restored.log("accounts").append(Message.of("third").withKey("busy")))
                        .isEqualTo(5);
            }
        }
    }

    @Test
    void findsTheGreatestTimestampAmongTheRecordsThatRemain() throws Exception {
        var settings = Map.of("cleanup.policy", "compact,delete", "max.compaction.lag.ms", "1");
        var _ = client.logs().create("times", Retention.getDefaultInstance(), 1, settings);
        TopicPartition times = new TopicPartition("times", 0);
        try (var producer = kafka.producer("root");
                Admin admin = kafka.admin("root")) {
            LongSupplier greatest =
                    () ->
                            assertDoesNotThrow(() ->
                                            admin.listOffsets(
                                                            Map.of(
                                                                    times,
                                                                    OffsetSpec.maxTimestamp()))
                                                    .partitionResult(times)
                                                    .get())
                                    .offset();
            for (long time = 9; time >= 6; time--) { // the last record replaces the first
                producer.send(new ProducerRecord<>("times", 0, time, "key " + time % 3, "x")).get();
            }
            Background.until(() -> greatest.getAsLong() == 1);

            admin.deleteRecords(Map.of(times, RecordsToDelete.beforeOffset(2))).all().get();
            assertThat(greatest.getAsLong()).isEqualTo(2);
            admin.deleteRecords(Map.of(times, RecordsToDelete.beforeOffset(4))).all().get();
            assertThat(greatest.getAsLong()).isEqualTo(-1);
        }
    }

    @Test
    void clientsReadAcrossGapsAndMustSendKeys() throws Exception {
        NamedLog log = createCompacted("prices");
        TopicPartition prices = new TopicPartition("prices", 0);
        try (var producer = kafka.producer("root", "compression.type", "zstd");
                var consumer = kafka.consumer("root");
                Admin admin = kafka.admin("root")) {
            for (int i = 0; i < 100; i++) {
                var _ =
                        producer.send(
                                new ProducerRecord<>(
                                        "prices",
                                        0,
                                        1000L + i,
                                        i == 40 ? "rare" : "key " + i % 2,
                                        "value " + i));
            }
            producer.flush();
            Background.until(() ->
                    NODES.stream()
                            .allMatch(node ->
                                    offsetsOn(node, "prices", 100, true)
                                            .equals(List.of(40L, 98L, 99L))));

            consumer.assign(List.of(prices));
            assertThat(TestKafka.take(consumer, 3))
                    .map(one -> one.offset() + " " + one.timestamp() + " " + one.value())
                    .containsExactly("40 1040 value 40", "98 1098 value 98", "99 1099 value 99");
            assertThat(consumer.offsetsForTimes(Map.of(prices, 1041L)).values())
                    .map(found -> found.offset())
                    .containsExactly(98L);
            assertThat(consumer.beginningOffsets(List.of(prices))).containsValue(0L);
            assertThatThrownBy(() -> offsetsOn("a", "prices", 100, false))
                    .hasMessageContaining("offset 0 is outside [40, 100)");
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("prices", "no key")).get())
                    .hasMessageContaining("needs a key");
            assertThatThrownBy(() -> log.append(Message.of("no key")))
                    .hasMessageContaining("needs a key");
            assertThatThrownBy(() -> deleteBefore(admin, prices, 50))
                    .hasCauseInstanceOf(PolicyViolationException.class);
        }
    }

    private static long deleteBefore(Admin admin, TopicPartition partition, long offset)
            throws Exception {
        return admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
                .lowWatermarks()
                .values()
                .iterator()
                .next()
                .get()
                .lowWatermark();
    }

    @Test
    void deletedRecordsAreHiddenAtOnceAndThenLeaveEveryDisk() throws Exception {
        NamedLog log = client.logs().create("clicks");
        IntStream.range(0, 10).forEach(i -> log.append(Message.of("click " + i)));
        LogInfo info = TestPartitions.awaitWhole(client, "clicks", 3);
        TopicPartition clicks = new TopicPartition("clicks", 0);
        try (Admin admin = kafka.admin("root");
                var consumer = kafka.consumer("root");
                Proglog stranger = agents.connect("nobody")) {
            assertThat(client.logs().trim("clicks", 3)).isEqualTo(new OffsetRange(3, 10));
            assertThat(deleteBefore(admin, clicks, 2)).isEqualTo(3);
            assertThat(deleteBefore(admin, clicks, 7)).isEqualTo(7);
            assertThatThrownBy(() -> deleteBefore(admin, clicks, 11))
                    .hasMessageContaining("OffsetOutOfRange");
            assertThatThrownBy(() -> stranger.logs().trim("clicks", 8))
                    .isInstanceOf(NotPermittedException.class);
            consumer.assign(List.of(clicks));
            assertThat(TestKafka.take(consumer, 3).getFirst().value()).isEqualTo("click 7");

            assertThat(deleteBefore(admin, clicks, -1)).isEqualTo(10);
            Background.until(() -> NODES.stream().noneMatch(node -> stores(node, info, "click ")));
            assertThat(log.append(Message.of("later"))).isEqualTo(10);
        }
    }

    @Test
    void aConsumerSavesAfterItsLastRecordWasRemoved() throws Exception {
        NamedLog log = createCompacted("rates");
        log.append(Message.of("old").withKey("euro"));
        try (MessageConsumer consumer = log.consumer("bank")) {
            assertThat(consumer.next().offset()).isZero();
            log.append(Message.of("new").withKey("euro"));
            for (String node : NODES) {
                Background.until(() -> offsetsOn(node, "rates", 2, true).equals(List.of(1L)));
            }
            consumer.save();
        }
        try (MessageConsumer resumed = log.consumer("bank")) {
            assertThat(resumed.position()).isEqualTo(1);
        }
    }
}
