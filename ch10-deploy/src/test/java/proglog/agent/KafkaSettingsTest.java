package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.Retention;

/// The settings of topics and their creation on first use, on a cluster of one node.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KafkaSettingsTest {

    private static final Retention USUAL = Retention.getDefaultInstance();

    private TestAgents agents;
    private TestKafka kafka;
    private Proglog root;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        agents = TestAgents.in(directory);
        kafka = new TestKafka(agents, List.of("a"));
        agents.settings("a").put(Setting.KAFKA_AUTO_CREATE, "2");
        agents.start("a");
        Background.until(() -> agents.isReady("a"));
        root = agents.connect("root");
        admin = kafka.admin("root");
    }

    @AfterAll
    void stop() {
        admin.close();
        root.close();
        agents.close();
    }

    private Uuid create(String topic, int partitions, Map<String, String> settings)
            throws Exception {
        return admin.createTopics(List.of(TestKafka.topic(topic, partitions).configs(settings)))
                .topicId(topic)
                .get();
    }

    private ConfigEntry alter(String topic, OpType type, String name, String value)
            throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var edit = new AlterConfigOp(new ConfigEntry(name, value), type);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(edit))).all().get();
        return admin.describeConfigs(
                        List.of(resource), new DescribeConfigsOptions().includeSynonyms(true))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .get(name);
    }

    @Test
    void bothPortsChangeAndShowTheSameSettings() throws Exception {
        create("table", 1, Map.of("retention.ms", "-1", "segment.ms", "7"));

        ConfigEntry policy = alter("table", OpType.APPEND, "cleanup.policy", "compact");
        assertThat(policy.type()).isEqualTo(ConfigEntry.ConfigType.LIST);
        assertThat(policy.source()).isEqualTo(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
        assertThat(policy.synonyms())
                .map(one -> one.name() + "=" + one.value())
                .containsExactly("cleanup.policy=delete,compact", "log.cleanup.policy=delete");
        assertThatThrownBy(() -> alter("table", OpType.APPEND, "segment.ms", "1"))
                .hasMessageContaining("not a list");
        assertThatThrownBy(() -> alter("table", OpType.APPEND, "cleanup.policy", ""))
                .hasMessageContaining("empty item");

        alter("table", OpType.SUBTRACT, "cleanup.policy", "delete");
        root.logs().configure("table", USUAL, Map.of("flush.ms", "1"), Set.of("segment.ms"));
        admin.createPartitions(Map.of("table", NewPartitions.increaseTo(2))).all().get();
        assertThat(root.logs().describe("table:1").getSettingsMap())
                .isEqualTo(
                        Map.of("retention.ms", "-1", "cleanup.policy", "compact", "flush.ms", "1"));
        assertThat(alter("table", OpType.DELETE, "flush.ms", "").isDefault()).isTrue();
        assertThatThrownBy(() -> root.logs().configure("kafka:groups", Map.of("flush.ms", "1")))
                .hasMessageContaining("takes no settings");
    }

    @Test
    void aValidationReturnsTheSettingsAndCreatesNothing() throws Exception {
        var topic = TestKafka.topic("planned", 1).configs(Map.of("segment.ms", "07"));

        var result =
                admin.createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true));

        assertThat(result.config("planned").get().get("segment.ms").value()).isEqualTo("07");
        assertThat(admin.listTopics().names().get()).doesNotContain("planned");
    }

    @Test
    void bothPortsRejectARecordAboveTheTopicsLimit() throws Exception {
        NamedLog log = root.logs().create("small", USUAL, 1, Map.of("max.message.bytes", "1000"));
        String large = "x".repeat(1001);
        try (var producer = kafka.producer("root")) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("small", large)).get())
                    .hasCauseInstanceOf(RecordTooLargeException.class);
            assertThatThrownBy(() -> log.append(Message.of(large)))
                    .hasMessageContaining("max.message.bytes is 1000");
            assertThat(log.append(Message.of("fits"))).isZero();

            alter("small", OpType.DELETE, "max.message.bytes", "");
            assertThat(producer.send(new ProducerRecord<>("small", large)).get().offset()).isOne();
        }
    }

    @Test
    void allClientsSeeTheSameAppendTimeAndEarlierRecordsKeepTheirs() throws Exception {
        NamedLog log = root.logs().create("timed");
        var partition = new TopicPartition("timed", 0);
        try (var producer = kafka.producer("root", "compression.type", "gzip");
                var consumer = kafka.consumer("root")) {
            var ancient = new ProducerRecord<>("timed", 0, 7L, "key", "value");
            producer.send(ancient).get();
            root.logs().configure("timed", Map.of("message.timestamp.type", "LogAppendTime"));
            long acknowledged = producer.send(ancient).get().timestamp();
            log.append(Message.of("ours"));
            log.append(Message.of("ours, later"));
            consumer.assign(List.of(partition));

            var records = TestKafka.take(consumer, 4);

            assertThat(records).map(one -> one.timestamp()).startsWith(7L, acknowledged);
            assertThat(records.subList(1, 4))
                    .allSatisfy(one -> {
                        assertThat(one.timestampType()).isEqualTo(TimestampType.LOG_APPEND_TIME);
                        assertThat(one.timestamp())
                                .isEqualTo(log.read(one.offset()).appendedAt().toEpochMilli());
                    });
            assertThat(consumer.offsetsForTimes(Map.of(partition, 8L)).values())
                    .map(found -> List.of(found.offset(), found.timestamp()))
                    .containsExactly(List.of(1L, acknowledged));
        }
    }

    @Test
    void aConsumerThatSubscribedBeforeTheCreationGetsAllPartitions() throws Exception {
        try (var consumer =
                kafka.consumer("root", "group.id", "early", "heartbeat.interval.ms", 100)) {
            consumer.subscribe(List.of("early"));
            Background.until(() ->
                    consumer.poll(Duration.ofMillis(20)).isEmpty()
                            && consumer.assignment().size() == 2);

            create("early", 3, Map.of("segment.ms", "7"));
            root.log("early:2").append(Message.of("third"));

            assertThat(TestKafka.take(consumer, 1).getFirst().partition()).isEqualTo(2);
        }
        assertThat(root.logs().describe("early:1").getSettingsMap())
                .isEqualTo(Map.of("segment.ms", "7"));
    }

    @Test
    void aGroupLeaderThatFetchesNothingAssignsTheNewPartitions() throws Exception {
        try (var consumer =
                kafka.consumer(
                        "root",
                        "group.id",
                        "idle",
                        "heartbeat.interval.ms",
                        100,
                        "fetch.max.wait.ms",
                        1)) {
            consumer.subscribe(List.of("idle"));
            Background.until(() ->
                    consumer.poll(Duration.ofMillis(20)).isEmpty()
                            && consumer.assignment().size() == 2);
            consumer.pause(consumer.assignment());
            create("idle", 3, Map.of());
            root.log("idle:2").append(Message.of("third"));

            assertThat(TestKafka.take(consumer, 1).getFirst().partition()).isEqualTo(2);
        }
    }

    @Test
    void adoptsATopicOnlyOnceWhileItIsEmptyAndDropsNoPartition() throws Exception {
        try (var producer = kafka.producer("root")) {
            producer.send(new ProducerRecord<>("used", 1, "key", "value")).get();
            producer.partitionsFor("unused");
        }
        long id = root.logs().describe("unused").getId();

        assertThatThrownBy(() -> create("used", 2, Map.of()))
                .hasCauseInstanceOf(TopicExistsException.class);
        assertThatThrownBy(() -> create("unused", 1, Map.of()))
                .hasCauseInstanceOf(TopicExistsException.class);
        root.logs().create("unused", USUAL, 2);
        assertThat(root.logs().describe("unused").getId()).isEqualTo(id);
        assertThatThrownBy(() -> create("unused", 2, Map.of()))
                .hasCauseInstanceOf(TopicExistsException.class);
    }

    @Test
    void deletesATopicByItsIdAndSparesALaterOneOfItsName() throws Exception {
        var byId = TopicCollection.ofTopicIds(List.of(create("secret", 1, Map.of())));
        try (Admin stranger = kafka.admin("nobody")) {
            assertThatThrownBy(() -> stranger.deleteTopics(byId).all().get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class)
                    .hasMessageNotContaining("secret");
        }

        admin.deleteTopics(byId).all().get();
        create("secret", 1, Map.of());

        assertThatThrownBy(() -> admin.deleteTopics(byId).all().get())
                .hasCauseInstanceOf(UnknownTopicIdException.class);
    }

    @Test
    void onlyKafkasPortAcceptsALimitThatTheTopicWouldNotApply() throws Exception {
        Retention limit = Retention.newBuilder().setBytes(1 << 20).build();
        Map<String, String> compact = Map.of("cleanup.policy", "compact");
        create("prices", 1, Map.of("cleanup.policy", "compact", "retention.ms", "5"));

        assertThatThrownBy(() -> root.logs().create("limited", limit, 1, compact))
                .hasMessageContaining("needs delete in cleanup.policy");
        assertThatThrownBy(() -> root.logs().configure("prices", limit, Map.of(), Set.of()))
                .hasMessageContaining("cleanup.policy=compact,delete");
        assertThatThrownBy(() -> root.logs().create("prices:1", limit))
                .hasMessageContaining("inherits the settings of its topic");
        assertThatThrownBy(() ->
                        root.logs().create("limited", USUAL, 1, Map.of("local.retention.ms", "5")))
                .hasMessageContaining("needs tiered storage");
        assertThat(admin.listTopics().names().get()).doesNotContain("limited");

        root.logs().configure("prices", USUAL, Map.of("segment.ms", "7"), Set.of());
        Map<String, String> both = Map.of("cleanup.policy", "compact,delete");
        assertThat(root.logs().configure("prices", limit, both, Set.of()).getSettingsMap())
                .containsEntry("retention.bytes", "1048576");
    }
}
