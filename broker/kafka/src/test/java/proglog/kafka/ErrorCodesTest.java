package proglog.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.named.KafkaBatch;
import proglog.security.Subject;

/// Requests at the edges get Kafka's error codes; `KafkaOracleTest` compares them with a real
/// Kafka. The topic `orders` has one record with the timestamp 1000.
@Tag("seconds")
final class ErrorCodesTest {

    private static final Caller ANYONE =
            new Caller(
                    new Subject("test"),
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    Optional.empty());
    private static final byte TOPIC = ConfigResource.Type.TOPIC.id();

    @AutoClose private static LoneBroker broker;
    @AutoClose private static Coordinator coordinator;
    private static TopicsApi topics;
    private static ConfigsApi configs;
    private static CommitsApi commits;

    @BeforeAll
    static void createTopic(@TempDir Path directory) throws IOException {
        broker = LoneBroker.start(directory);
        coordinator = new Coordinator(GroupSource.of(broker.topics()));
        topics = new TopicsApi(broker.topics(), 1);
        configs = new ConfigsApi(broker.topics(), 0, LoneBroker.ARRIVAL.own());
        commits = new CommitsApi(broker.topics(), coordinator);
        var records =
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1000, new byte[1]));
        var batch = KafkaBatch.validate(records.buffer(), KafkaBatch.MAX_WEIGHT, true);
        var _ =
                broker.create("orders", Map.of())
                        .log()
                        .append(batch.toBatch(), LoneBroker.deadline());
        var _ = broker.topics().coordinator(LoneBroker.deadline());
        LoneBroker.await(() -> broker.topics().ledGroups().isPresent());
    }

    private CreatableTopicResult create(String name, int replicas, boolean onlyChecks) {
        var request = new CreateTopicsRequestData().setValidateOnly(onlyChecks);
        request.topics()
                .add(
                        new CreatableTopic()
                                .setName(name)
                                .setNumPartitions(1)
                                .setReplicationFactor((short) replicas));
        return topics.create(request, ANYONE).topics().find(name);
    }

    @Test
    void saysThatATopicExistsWhateverElseItsCreationAsksFor() {
        assertThat(Errors.forCode(create("orders", 3, false).errorCode()))
                .isEqualTo(Errors.TOPIC_ALREADY_EXISTS);
        assertThat(Errors.forCode(create("new", 3, false).errorCode()))
                .isEqualTo(Errors.INVALID_REPLICATION_FACTOR);
        assertThat(create("new", 1, true).topicId()).isNotEqualTo(Uuid.ZERO_UUID);
    }

    @Test
    void rejectsTooManyPartitionsAsAPolicyViolation() {
        var request = new CreateTopicsRequestData();
        request.topics()
                .add(
                        new CreatableTopic()
                                .setName("wide")
                                .setNumPartitions(10_001)
                                .setReplicationFactor((short) 1));

        assertThat(topics.create(request, ANYONE).topics())
                .map(one -> Errors.forCode(one.errorCode()))
                .containsExactly(Errors.POLICY_VIOLATION);
    }

    @Test
    void neitherGrowsNorDeletesATopicThatARequestNamesTwice() {
        var growth = new CreatePartitionsRequestData();
        Stream.of(2, 3)
                .forEach(count ->
                        growth.topics()
                                .add(
                                        new CreatePartitionsTopic()
                                                .setName("missing")
                                                .setCount(count)));
        var deletion = new DeleteTopicsRequestData().setTopicNames(List.of("orders", "orders"));

        assertThat(topics.grow(growth, ANYONE).results())
                .map(one -> Errors.forCode(one.errorCode()))
                .containsOnly(Errors.INVALID_REQUEST);
        assertThat(topics.delete(deletion, ANYONE).responses())
                .map(one -> Errors.forCode(one.errorCode()))
                .containsExactly(Errors.INVALID_REQUEST);
        assertThat(broker.topics().partitions("orders")).hasSize(1);
    }

    private List<Errors> alter(
            OpType operation, String name, @Nullable String value, String... topicNames) {
        var request = new IncrementalAlterConfigsRequestData().setValidateOnly(true);
        for (String topic : topicNames) {
            var resource = new AlterConfigsResource().setResourceType(TOPIC).setResourceName(topic);
            resource.configs()
                    .add(
                            new AlterableConfig()
                                    .setName(name)
                                    .setValue(value)
                                    .setConfigOperation(operation.id()));
            request.resources().add(resource);
        }
        return configs.alter(request, ANYONE).responses().stream()
                .map(one -> Errors.forCode(one.errorCode()))
                .toList();
    }

    @Test
    void changesSettingsAsKafkaDoes() {
        assertThat(alter(OpType.DELETE, "no.such.setting", null, "orders"))
                .containsOnly(Errors.NONE);
        assertThat(alter(OpType.SET, "retention.ms", "-1", ""))
                .containsOnly(Errors.INVALID_REQUEST);
        assertThat(alter(OpType.SET, "retention.ms", null, "orders"))
                .containsOnly(Errors.INVALID_REQUEST);
        assertThat(alter(OpType.SET, "retention.ms", "-1", "orders", "orders", "a b"))
                .containsExactly(
                        Errors.INVALID_REQUEST,
                        Errors.INVALID_REQUEST,
                        Errors.INVALID_TOPIC_EXCEPTION);
    }

    private static ListOffsetsPartitionResponse lookUp(int version, Long... times) {
        var topic =
                new ListOffsetsTopic()
                        .setName("orders")
                        .setPartitions(
                                Stream.of(times)
                                        .map(time -> new ListOffsetsPartition().setTimestamp(time))
                                        .toList());
        return new OffsetsApi(broker.topics())
                .list(
                        new ListOffsetsRequestData().setTopics(List.of(topic)),
                        (short) version,
                        ANYONE)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    @Test
    void givesALeaderEpochWithEachOffsetThatItFinds() {
        assertThat(lookUp(7, 1000L).leaderEpoch()).isZero();
        assertThat(lookUp(7, 1001L).leaderEpoch()).isEqualTo(-1);
    }

    @Test
    void rejectsAmbiguousOffsetLookUps() {
        assertThat(Errors.forCode(lookUp(7, -1L, -2L).errorCode()))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(Errors.forCode(lookUp(6, -3L).errorCode()))
                .isEqualTo(Errors.UNSUPPORTED_VERSION);
    }

    @Test
    void rejectsAnEmptyTransactionalIdAndAnEpochWithoutAProducer() {
        var api = new ProduceApi(broker.topics(), new MemoryPool(1), new MemoryPool(1));
        var empty = new InitProducerIdRequestData().setTransactionalId("");
        var halved =
                new InitProducerIdRequestData()
                        .setTransactionalId(null)
                        .setProducerEpoch((short) 3);

        assertThat(KafkaErrors.ofGroup(() -> api.newProducer(halved, ANYONE)).error())
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(new TransactionsApi(broker.topics()).init(empty, (short) 4, ANYONE).errorCode())
                .isEqualTo(Errors.INVALID_REQUEST.code());
    }

    @Test
    void rejectsAControlBatchAsInvalid() {
        var marker =
                MemoryRecords.withEndTransactionMarker(
                        7, (short) 0, new EndTransactionMarker(ControlRecordType.COMMIT, 0));

        assertThat(KafkaErrors.ofPartition(() -> ProducedBatch.of(marker, (short) 9)).error())
                .isEqualTo(Errors.INVALID_RECORD);
    }

    private Errors commit(String group, int generation, String metadata) {
        var partition =
                new OffsetCommitRequestPartition()
                        .setCommittedOffset(1)
                        .setCommittedMetadata(metadata);
        var topic =
                new OffsetCommitRequestTopic().setName("orders").setPartitions(List.of(partition));
        var request =
                new OffsetCommitRequestData()
                        .setGroupId(group)
                        .setGenerationIdOrMemberEpoch(generation)
                        .setTopics(List.of(topic));
        return Errors.forCode(
                commits.commit(request, (short) 8, ANYONE)
                        .topics()
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .errorCode());
    }

    @Test
    void storesTheOffsetsOfAConsumerWithAnEmptyGroupId() {
        assertThat(commit("", -1, "")).isEqualTo(Errors.NONE);

        var fetched =
                new OffsetFetchApi(commits.topics(), commits.coordinator())
                        .fetch(new OffsetFetchRequestData().setTopics(null), (short) 7, ANYONE);
        assertThat(fetched.topics().getFirst().partitions().getFirst().committedOffset()).isOne();
        assertThat(
                        Errors.forCode(
                                commits.delete(new OffsetDeleteRequestData(), ANYONE).errorCode()))
                .isEqualTo(Errors.INVALID_GROUP_ID);
    }

    @Test
    void checksTheMemberBeforeTheMetadataOfItsCommit() {
        assertThat(commit("billing", 4, "x".repeat(5000))).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(commit("billing", -1, "x".repeat(5000)))
                .isEqualTo(Errors.OFFSET_METADATA_TOO_LARGE);
    }

    private static ConsumerGroupHeartbeatResponseData heartbeat(
            ConsumerGroupHeartbeatRequestData asked, int version) {
        return new EpochGroupsApi(broker.topics(), coordinator)
                .heartbeat(asked, (short) version, "test", ANYONE);
    }

    @Test
    void givesAnIdToAMemberOfTheFirstVersionAndMatchesItsPatternWithLaterTopics() {
        var join =
                Heartbeats.join("").setGroupId("patterns").setSubscribedTopicRegex("orders|later");
        assertThat(heartbeat(join, 1).errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        var joined = heartbeat(join, 0);
        assertThat(Heartbeats.assigned(joined)).hasSize(1);

        var _ = broker.create("later", Map.of());

        var next = Heartbeats.plain(joined.memberId(), joined.memberEpoch()).setGroupId("patterns");
        assertThat(Heartbeats.assigned(heartbeat(next, 0))).hasSize(2);
    }

    @Test
    void tellsAMemberOfAGroupThatIsGoneToRejoin() {
        assertThat(heartbeat(Heartbeats.plain("ann", 7).setGroupId("gone"), 1).errorCode())
                .isEqualTo(Errors.UNKNOWN_MEMBER_ID.code());
    }

    @Test
    void saysThatThereAreNoShareGroupsWhenAskedForTheirCoordinator() {
        var request = new FindCoordinatorRequestData().setKeyType(CoordinatorType.SHARE.id());

        var response =
                new MetadataApi(broker.topics(), 0, "test")
                        .findCoordinator(request, ANYONE, LoneBroker.ARRIVAL);

        assertThat(response.errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(response.errorMessage()).contains("no share groups");
    }
}
