package proglog.kafka.groups;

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
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ElectLeadersRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.OffsetDeleteResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.kafka.admin.AdminApis;
import proglog.kafka.admin.LoneAdmin;
import proglog.kafka.admin.MetadataApi;
import proglog.kafka.fetch.OffsetsApi;
import proglog.kafka.network.MemoryPool;
import proglog.kafka.produce.ProduceApi;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.LoneBroker;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.partition.KafkaBatch;
import proglog.topics.v1.Member;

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
    private static LoneAdmin admin;
    private static CommitsApi commits;

    @BeforeAll
    static void createTopic(@TempDir Path directory) throws IOException {
        broker = LoneBroker.start(directory);
        coordinator = new Coordinator(GroupSource.of(broker.topics()));
        admin = new LoneAdmin(broker);
        commits = new CommitsApi(broker.metadata(), broker.ids(), coordinator);
        var records =
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1000, new byte[1]));
        var batch = KafkaBatch.validate(records.buffer(), KafkaBatch.MAX_WEIGHT);
        var _ =
                broker.create("orders", Map.of())
                        .log()
                        .append(batch.toBatch(), LoneBroker.deadline());
        var _ = broker.topics().groups().coordinator(LoneBroker.deadline());
        LoneBroker.await(() -> broker.topics().groups().led().isPresent());
    }

    private CreatableTopicResult create(String name, int replicas, boolean onlyChecks) {
        var request = new CreateTopicsRequestData().setValidateOnly(onlyChecks);
        request.topics()
                .add(
                        new CreatableTopic()
                                .setName(name)
                                .setNumPartitions(1)
                                .setReplicationFactor((short) replicas));
        return admin.create(request, ANYONE).topics().find(name);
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

        assertThat(admin.create(request, ANYONE).topics())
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

        assertThat(admin.grow(growth, ANYONE).results())
                .map(one -> Errors.forCode(one.errorCode()))
                .containsOnly(Errors.INVALID_REQUEST);
        assertThat(admin.delete(deletion, ANYONE).responses())
                .map(one -> Errors.forCode(one.errorCode()))
                .containsExactly(Errors.INVALID_REQUEST);
        assertThat(broker.metadata().partitions("orders")).hasSize(1);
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
        return admin.alter(request, ANYONE).responses().stream()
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
        return new OffsetsApi(broker.metadata(), broker.topics().replicas())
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

    @ParameterizedTest
    @CsvSource({"-4, 8, 0", "-5, 9, -1", "-6, 11, -1"})
    void looksUpOffsetsAsKafkaDoesWithoutTieredStorage(long code, int version, long offset) {
        assertThat(lookUp(version, code).errorCode()).isZero();
        assertThat(lookUp(version, code).offset()).isEqualTo(offset);
        assertThat(Errors.forCode(lookUp(version - 1, code).errorCode()))
                .isEqualTo(Errors.UNSUPPORTED_VERSION);
    }

    @Test
    void rejectsAmbiguousOffsetLookUps() {
        assertThat(Errors.forCode(lookUp(7, -1L, -2L).errorCode()))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(Errors.forCode(lookUp(6, -3L).errorCode()))
                .isEqualTo(Errors.UNSUPPORTED_VERSION);
    }

    @Test
    void rejectsAnEpochWithoutAProducer() {
        var api =
                new ProduceApi(
                        broker.metadata(),
                        broker.topics().replicas(),
                        broker.topics().transactions(),
                        new MemoryPool(1),
                        new MemoryPool(1));
        var halved =
                new InitProducerIdRequestData()
                        .setTransactionalId(null)
                        .setProducerEpoch((short) 3);

        assertThat(KafkaErrors.ofGroup(() -> api.newProducer(halved, ANYONE)).error())
                .isEqualTo(Errors.INVALID_REQUEST);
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

        var all =
                new OffsetFetchRequestData()
                        .setGroups(List.of(new OffsetFetchRequestGroup().setTopics(null)));
        var fetched =
                new OffsetFetchApi(
                                broker.metadata(),
                                broker.topics().transactions(),
                                commits.ids(),
                                commits.coordinator())
                        .fetch(
                                OffsetFetchRequest.Builder.forTopicNames(all, false)
                                        .build((short) 7),
                                ANYONE);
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
        return new EpochGroupsApi(coordinator).heartbeat(asked, (short) version, "test", ANYONE);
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
                new FindCoordinatorApi(broker.metadata(), broker.topics().groups())
                        .find(request, (short) 3, ANYONE, LoneBroker.ARRIVAL);

        assertThat(response.errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(response.errorMessage()).contains("no share groups");
    }

    @ParameterizedTest
    @ValueSource(shorts = {4, 5, 6})
    void namesTheCoordinatorForEachKeyThatTheClientMaySee(short version) {
        var request = new FindCoordinatorRequestData().setCoordinatorKeys(List.of("b", "a", "a"));
        int self = broker.metadata().brokerId("a");

        assertThat(
                        new FindCoordinatorApi(broker.metadata(), broker.topics().groups())
                                .find(request, version, consumerOf("groups/a"), LoneBroker.ARRIVAL)
                                .coordinators())
                .map(one -> one.key() + " " + Errors.forCode(one.errorCode()) + " " + one.nodeId())
                .containsExactly(
                        "b GROUP_AUTHORIZATION_FAILED -1", "a NONE " + self, "a NONE " + self);
    }

    private static DescribedGroup describeGroup(String name, int version) {
        return new GroupsApi(
                        broker.topics().configs().brokerSettings(),
                        coordinator,
                        new GrowthNotices(broker.metadata(), false))
                .describe(
                        new DescribeGroupsRequestData().setGroups(List.of(name)),
                        (short) version,
                        ANYONE)
                .groups()
                .getFirst();
    }

    @Test
    void saysThatAGroupIsMissingFromVersion6On() {
        var _ = heartbeat(Heartbeats.join("ann", "orders").setGroupId("newer"), 1);
        var dead = new DescribedGroup().setGroupId("absent").setGroupState("Dead");

        assertThat(describeGroup("absent", 5)).isEqualTo(dead);
        assertThat(describeGroup("absent", 6))
                .isEqualTo(
                        dead.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                                .setErrorMessage("Group absent not found."));
        assertThat(describeGroup("newer", 6).errorMessage())
                .isEqualTo("Group newer is not a classic group.");
        assertThat(
                        new EpochGroupsApi(coordinator)
                                .describe(
                                        new ConsumerGroupDescribeRequestData()
                                                .setGroupIds(List.of("absent")),
                                        ANYONE)
                                .groups())
                .map(one -> one.errorMessage())
                .containsExactly("Group absent not found.");
    }

    @Test
    void rejectsAFaultyHeartbeatInKafkasWords() {
        assertThat(heartbeat(Heartbeats.join("ann", "orders").setGroupId(""), 1).errorMessage())
                .isEqualTo("GroupId can't be empty.");
        assertThat(
                        heartbeat(Heartbeats.join("ann", "orders").setServerAssignor("odd"), 1)
                                .errorMessage())
                .isEqualTo(
                        "ServerAssignor odd is not supported. Supported assignors: uniform,"
                                + " range.");
    }

    @Test
    void checksTheTopicsOfAHeartbeatBeforeItsFields() {
        var faulty = Heartbeats.join("", "orders");

        var response =
                new EpochGroupsApi(coordinator)
                        .heartbeat(faulty, (short) 1, "test", consumerOf("groups/billing"));

        assertThat(response.errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    @ParameterizedTest
    @CsvSource({"consumer, GROUP_SUBSCRIBED_TO_TOPIC", "connect, NON_EMPTY_GROUP"})
    void keepsTheOffsetsOfAMemberWhoseSubscriptionIsUnknown(String type, Errors expected) {
        var join = new JoinGroupRequestData().setGroupId("of-" + type).setProtocolType(type);
        join.protocols().add(new JoinGroupRequestProtocol().setName("range"));
        var member =
                Member.newBuilder().setSessionMillis(600_000).setRebalanceMillis(600_000).build();
        var _ = coordinator.with(led -> GroupsApi.join(led, join, (short) 3, member));
        var request = new OffsetDeleteRequestData().setGroupId(join.groupId());
        request.topics()
                .add(
                        new OffsetDeleteRequestTopic()
                                .setName("orders")
                                .setPartitions(List.of(new OffsetDeleteRequestPartition())));

        assertThat(new OffsetDeleteResponse(commits.delete(request, ANYONE)).errorCounts())
                .containsKey(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "absent, absent, UNKNOWN_TOPIC_OR_PARTITION",
        "orders, absent, TOPIC_AUTHORIZATION_FAILED",
        "orders, orders, TOPIC_AUTHORIZATION_FAILED"
    })
    void saysThatATopicToDeleteIsMissingOnlyToAClientThatSeesIt(
            String seen, String deleted, Errors expected) {
        var request = new DeleteTopicsRequestData().setTopicNames(List.of(deleted));

        assertThat(admin.delete(request, consumerOf("logs/" + seen)).responses())
                .map(one -> Errors.forCode(one.errorCode()))
                .containsExactly(expected);
    }

    @Test
    void tellsAClientThatMayNotDescribeTheClusterThatItHasNoOperations() {
        var asked = new MetadataRequestData().setIncludeClusterAuthorizedOperations(true);

        var response =
                new MetadataApi(broker.metadata(), broker.topics().admin(), broker.ids(), 0, "test")
                        .describe(
                                new MetadataRequest(asked, (short) 10),
                                consumerOf("logs/orders"),
                                LoneBroker.ARRIVAL);

        assertThat(response.clusterAuthorizedOperations()).isZero();
    }

    @Test
    void namesWhatAnElectionHasNotFound() {
        var request = new ElectLeadersRequestData();
        Stream.of("absent", "orders")
                .map(topic -> new ElectLeadersRequestData.TopicPartitions().setTopic(topic))
                .forEach(one -> request.topicPartitions().add(one.setPartitions(List.of(7))));

        var response =
                (ElectLeadersResponseData)
                        new AdminApis(broker.topics(), LoneBroker.ARRIVAL.own(), 0, "test")
                                .response(
                                        ElectLeadersRequest.parse(
                                                MessageUtil.toByteBufferAccessor(
                                                        request, (short) 2),
                                                (short) 2),
                                        ANYONE,
                                        LoneBroker.ARRIVAL);

        assertThat(response.replicaElectionResults())
                .map(one -> one.partitionResult().getFirst().errorMessage())
                .containsExactlyInAnyOrder(
                        "No such topic as absent", "No such partition as orders-7");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void documentsSettingsOnlyOnRequest(boolean isWanted) {
        var orders = new DescribeConfigsResource().setResourceType(TOPIC).setResourceName("orders");
        var request =
                new DescribeConfigsRequestData()
                        .setResources(List.of(orders))
                        .setIncludeDocumentation(isWanted);

        assertThat(admin.describe(request, ANYONE).results().getFirst().configs())
                .map(one -> one.documentation() != null)
                .containsOnly(isWanted);
    }

    private static Caller consumerOf(String permitted) {
        Authorizer rules =
                new Authorizer() {
                    @Override
                    public boolean permits(Subject subject, String object, Action action) {
                        return object.equals(permitted) && action == Action.CONSUME;
                    }

                    @Override
                    public long generation() {
                        return 0;
                    }
                };
        return new Caller(ANYONE.subject(), ANYONE.address(), Optional.of(rules));
    }
}
