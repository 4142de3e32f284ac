package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Deadline;

/// What the test suites of Kafka's other clients expect of a broker, on a cluster of one node.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KafkaConformanceTest {

    private TestAgents agents;
    private RawKafka raw;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        agents = TestAgents.in(folder);
        TestKafka kafka = new TestKafka(agents, List.of("a"));
        agents.settings("a").put(Setting.KAFKA_AUTO_CREATE, "2");
        agents.start("a");
        Background.until(() -> agents.isReady("a"));
        raw = kafka.raw("a", Optional.of("root"));
        admin = kafka.admin("root");
    }

    @AfterAll
    void stop() throws IOException {
        admin.close();
        raw.close();
        agents.close();
    }

    private MetadataResponseTopic metadata(String topic, boolean mayCreate) throws IOException {
        var request = new MetadataRequest.Builder(List.of(topic), mayCreate).build().data();
        return ((MetadataResponse) raw.call(request, 12)).data().topics().find(topic);
    }

    @Test
    void waitsForTheFirstLeadersOfATopicBeforeItDescribesIt() throws IOException {
        var hasty = new CreateTopicsRequestData().setTimeoutMs(0);
        hasty.topics()
                .add(
                        new CreatableTopic()
                                .setName("young")
                                .setNumPartitions(3)
                                .setReplicationFactor((short) 1));
        Deadline patience = Deadline.after(Duration.ofSeconds(2));
        raw.call(hasty, 7);

        assertThat(metadata("young", false).partitions())
                .hasSize(3)
                .allMatch(partition -> partition.leaderId() >= 0 || patience.hasPassed());
    }

    @Test
    void describesATopicInTheResponseThatCreatesItOnFirstUse() throws IOException {
        Deadline patience = Deadline.after(Duration.ofSeconds(2));

        MetadataResponseTopic first = metadata("used", true);

        assertThat(Errors.forCode(first.errorCode())).isEqualTo(Errors.NONE);
        assertThat(first.partitions())
                .hasSize(2)
                .allMatch(partition -> partition.leaderId() >= 0 || patience.hasPassed());
    }

    @Test
    void letsAnAdminClientDescribeTopicsInPages() throws Exception {
        admin.createTopics(List.of(TestKafka.topic("long", 3), TestKafka.topic("short", 1)))
                .all()
                .get();
        var options = new DescribeTopicsOptions().partitionSizeLimitPerResponse(2);

        var described = admin.describeTopics(List.of("short", "long"), options).allTopicNames();

        // Only DescribeTopicPartitions has the eligible leaders.
        assertThat(described.get().values())
                .flatMap(topic -> topic.partitions())
                .allMatch(partition -> List.of().equals(partition.elr()))
                .map(partition -> partition.partition())
                .containsExactlyInAnyOrder(0, 1, 2, 0);
    }

    @Test
    void returnsTheCommitsOfSeveralGroupsInOneAnswer() throws Exception {
        admin.createTopics(List.of(TestKafka.topic("orders", 1))).all().get();
        var commit = Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(7));
        admin.alterConsumerGroupOffsets("billing", commit).all().get();
        var request = new OffsetFetchRequestData();
        for (String group : List.of("billing", "idle", "billing")) {
            request.groups().add(new OffsetFetchRequestGroup().setGroupId(group).setTopics(null));
        }

        var answer = (OffsetFetchResponse) raw.call(request, 8);

        assertThat(answer.data().groups()).hasSize(2).allMatch(group -> group.errorCode() == 0);
        assertThat(answer.group("billing").topics().getFirst().partitions())
                .map(partition -> partition.committedOffset())
                .containsExactly(7L);
        assertThat(answer.group("idle").topics()).isEmpty();
    }

    @Test
    void showsTheDefaultsOfNewTopicsAsSettingsOfTheBroker() throws Exception {
        String id = admin.describeCluster().controller().get().idString();
        var broker = new ConfigResource(ConfigResource.Type.BROKER, id);

        assertThat(admin.describeConfigs(List.of(broker)).all().get().values())
                .flatMap(config -> config.entries())
                .map(entry -> entry.name() + "=" + entry.value())
                .contains(
                        "auto.create.topics.enable=true",
                        "default.replication.factor=1",
                        "num.partitions=2",
                        "min.insync.replicas=1",
                        "log.retention.ms=-1",
                        "log.cleanup.policy=delete",
                        "inter.broker.protocol.version=4.4-IV2");
    }

    @Test
    void deletesTheThrottleOfABrokerButSetsNone() throws Exception {
        var broker =
                new ConfigResource(
                        ConfigResource.Type.BROKER,
                        admin.describeCluster().controller().get().idString());
        var throttle = new ConfigEntry("leader.replication.throttled.rate", "1000");

        admin.incrementalAlterConfigs(
                        Map.of(broker, List.of(new AlterConfigOp(throttle, OpType.DELETE))))
                .all()
                .get();
        assertThatThrownBy(() ->
                        admin.incrementalAlterConfigs(
                                        Map.of(
                                                broker,
                                                List.of(new AlterConfigOp(throttle, OpType.SET))))
                                .all()
                                .get())
                .hasMessageContaining("leave out --throttle");
    }

    @Test
    void createsNoTopicUnderANameThatKafkaReserves() throws IOException {
        assertThat(Errors.forCode(metadata("__consumer_offsets", true).errorCode()))
                .isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
        assertThatThrownBy(() ->
                        admin.createTopics(
                                        List.of(new NewTopic("__transaction_state", 1, (short) 1)))
                                .all()
                                .get())
                .hasMessageContaining("Kafka reserves");
        assertThat(Errors.forCode(metadata("__consumer_offsets", false).errorCode()))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void storesWhatNeedsNoAnswerInEachVersionThatNamesItsTopic() throws Exception {
        admin.createTopics(List.of(TestKafka.topic("clicks", 1))).all().get();
        var end = Map.of(new TopicPartition("clicks", 0), OffsetSpec.latest());
        admin.listOffsets(end).all().get(); // waits for a leader
        long producer = raw.newProducer();
        for (int version = 3; version <= 12; version++) {
            var batch =
                    new PartitionProduceData().setRecords(RawKafka.batch(producer, version - 3, 1));
            var request = new ProduceRequestData().setAcks((short) 0).setTimeoutMs(60_000);
            request.topicData()
                    .add(new TopicProduceData().setName("clicks").setPartitionData(List.of(batch)));
            raw.send(request, version);
        }

        raw.produce("clicks", RawKafka.batch(producer, 10, 1));

        assertThat(raw.produced()).isEqualTo("10");
    }

    @Test
    void listsNoTopicWithAnErrorWhileOneIsDeleted() throws Exception {
        admin.createTopics(List.of(TestKafka.topic("old", 1))).all().get();
        metadata("new", true); // the list waits for its leaders
        raw.send(MetadataRequest.Builder.allTopics().build().data(), 12);
        admin.deleteTopics(List.of("old")).all().get();

        assertThat(((MetadataResponse) raw.receive()).errors()).isEmpty();
    }
}
