package proglog.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Unzipped;
import proglog.loadbalance.Proglog;
import proglog.topics.v1.DescribeHoldRequest;
import proglog.topics.v1.ExpiryGrpc;
import proglog.topics.v1.Hold;

/// Opens the directory and restores the backup that commit 909aef46 wrote: batches as Kafka's
/// client sent them, a compacted and a trimmed log, topic settings and a static member.
///
/// The node's clock was in the year 2099, so that nothing expires. After the backup the node got
/// another batch of each codec and another trim, which only its Raft logs have.
@Tag("seconds")
final class EarlierTopicsTest {

    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    @TempDir private Path folder;

    @Test
    void opensADirectory() throws Exception {
        Unzipped.into(folder, EarlierTopicsTest.class, "node-909aef46.zip");

        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            agents.start("a");

            assertHasTheTopics(agents, kafka, 20, 7);
            try (var restarted = kafka.staticMember("billing")) {
                restarted.subscribe(List.of("codecs"));
                assertThat(TestKafka.take(restarted, 1).getFirst().offset()).isEqualTo(4);
                assertThat(restarted.groupMetadata().generationId()).as("no rebalance").isOne();
            }
        }
    }

    @Test
    void restoresABackup() throws Exception {
        Unzipped.into(folder, EarlierTopicsTest.class, "backup-909aef46.zip");

        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            agents.settings("a").put(Setting.OFFSETS_RETENTION, "1h");
            new Restore(agents.config("a")).from(folder.resolve("all.backup"));
            agents.start("a");

            assertHasTheTopics(agents, kafka, 10, 3);
            try (Proglog root = agents.connect("root")) {
                Hold hold =
                        ExpiryGrpc.newBlockingStub(root.channel())
                                .describeHold(DescribeHoldRequest.getDefaultInstance());
                assertThat(hold.getUntilMillis()).isGreaterThan(System.currentTimeMillis());
            }
            try (Admin admin = kafka.admin("root")) {
                int id = admin.describeCluster().controller().get().id();
                var broker = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(id));
                assertThat(admin.describeConfigs(List.of(broker)).all().get().values())
                        .map(settings -> settings.get("offsets.retention.minutes").value())
                        .containsExactly("60");
            }
        }
    }

    private static void assertHasTheTopics(
            TestAgents agents, TestKafka kafka, int records, long trimmed) throws Exception {
        try (var consumer = kafka.consumer("root", "fetch.max.wait.ms", 10);
                Admin admin = kafka.admin("root")) {
            assertHasEachCodec(agents, kafka, read(consumer, "codecs", 0, records), records);
            assertThat(read(consumer, "prices", 0, 3))
                    .map(ConsumerRecord::offset, ConsumerRecord::key, ConsumerRecord::value)
                    .containsExactly(
                            tuple(2L, "pen", "1"), tuple(3L, "tea", "4"), tuple(4L, "ink", null));
            assertThat(read(consumer, "trimmed", 0, 1).getFirst())
                    .returns(trimmed, ConsumerRecord::offset)
                    .returns(String.valueOf(trimmed), ConsumerRecord::value);
            assertThat(read(consumer, "configured", 1, 1).getFirst().timestampType())
                    .isEqualTo(TimestampType.LOG_APPEND_TIME);
            assertHasTheSettings(admin);
            assertThat(
                            admin.listConsumerGroupOffsets("billing")
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                    .isEqualTo(Map.of(new TopicPartition("codecs", 0), new OffsetAndMetadata(4)));
        }
    }

    private static List<ConsumerRecord<String, String>> read(
            KafkaConsumer<String, String> consumer, String topic, int partition, int count) {
        consumer.assign(List.of(new TopicPartition(topic, partition)));
        return TestKafka.take(consumer, count);
    }

    // Each batch has two records.
    private static void assertHasEachCodec(
            TestAgents agents,
            TestKafka kafka,
            List<ConsumerRecord<String, String>> read,
            int count)
            throws Exception {
        List<String> codecs =
                IntStream.range(0, count).mapToObj(i -> CODECS.get(i / 2 % CODECS.size())).toList();
        List<String> values =
                IntStream.range(0, count).mapToObj(i -> codecs.get(i) + " " + i).toList();
        assertThat(read).map(ConsumerRecord::value).isEqualTo(values);
        assertThat(read)
                .map(record -> new String(record.headers().lastHeader("codec").value(), UTF_8))
                .isEqualTo(codecs);
        assertThat(read)
                .allMatch(record -> record.key().equals("k" + record.offset()))
                .allMatch(record -> record.timestamp() == 1000 + record.offset());
        try (RawKafka raw = kafka.raw("a", Optional.of("root"));
                Proglog client = agents.connect("root")) {
            assertThat(raw.fetch("codecs", 0, 1 << 20, 12))
                    .map(batch -> batch.compressionType().name)
                    .startsWith(CODECS.toArray(String[]::new));
            assertThat(TestPartitions.values(client.log("codecs"))).isEqualTo(values);
        }
    }

    private static void assertHasTheSettings(Admin admin) throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "configured");
        assertThat(admin.describeConfigs(List.of(topic)).all().get().values())
                .flatMap(config -> config.entries())
                .filteredOn(
                        entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .map(entry -> entry.name() + "=" + entry.value())
                .containsExactlyInAnyOrder(
                        "max.message.bytes=65536",
                        "message.timestamp.type=LogAppendTime",
                        "min.insync.replicas=2",
                        "retention.bytes=20000000");
    }
}
