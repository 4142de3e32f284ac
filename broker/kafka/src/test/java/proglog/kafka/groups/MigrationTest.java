package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.kafka.groups.Heartbeats.GROUP;
import static proglog.kafka.groups.Heartbeats.assigned;
import static proglog.kafka.groups.Heartbeats.join;
import static proglog.kafka.groups.Heartbeats.owning;
import static proglog.kafka.groups.Heartbeats.plain;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import proglog.kafka.protocol.KafkaErrors;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.groups.ScriptedGroups;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Group;
import proglog.topics.v1.Member;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Recovery;

/// The classic member old.1 has the instance id pod, the generation 5, and both partitions of the
/// topic orders.
final class MigrationTest {

    private static final List<PartitionEntry> ORDERS = Heartbeats.partitions("orders", 2);
    private static final String OLD = "old.1";
    private static final int SESSION_MILLIS = 600_000;

    private final ScriptedGroups log = new ScriptedGroups();
    private final CatalogueState.Builder catalogue = CatalogueState.newBuilder();
    private final Coordinator coordinator =
            new Coordinator(
                    new GroupSource(
                            () -> Optional.of(log.store()),
                            catalogue::build,
                            () -> {},
                            () -> OffsetsRetention.DEFAULT,
                            Optional.empty()));

    MigrationTest() {
        ORDERS.forEach(partition -> catalogue.putPartitions(partition.getName(), partition));
        storeClassic(subscription(), new Assignment(partitions(0, 1)));
    }

    private void storeClassic(ByteString subscription, Assignment assignment) {
        storeClassic(subscription, assignment, "range");
    }

    private void storeClassic(ByteString subscription, Assignment assignment, String assignor) {
        var generation =
                Generation.newBuilder()
                        .setNumber(5)
                        .setProtocolType("consumer")
                        .setProtocol(assignor)
                        .addMembers(
                                member(OLD)
                                        .setSubscription(subscription)
                                        .setAssignment(
                                                ByteString.copyFrom(
                                                        ConsumerProtocol.serializeAssignment(
                                                                assignment))));
        var _ =
                log.store()
                        .change(
                                1,
                                Group.newBuilder()
                                        .setName(GROUP)
                                        .setGeneration(generation)
                                        .build());
        log.commit();
        log.elect(true);
    }

    private static Member.Builder member(String id) {
        return Member.newBuilder()
                .setId(id)
                .setInstanceId("pod")
                .setSessionMillis(SESSION_MILLIS)
                .setRebalanceMillis(Heartbeats.REBALANCE_MILLIS);
    }

    private static List<TopicPartition> partitions(int... indexes) {
        return IntStream.of(indexes)
                .mapToObj(index -> new TopicPartition("orders", index))
                .toList();
    }

    private static ByteString subscription(int... owned) {
        return ByteString.copyFrom(
                ConsumerProtocol.serializeSubscription(
                        new Subscription(List.of("orders"), null, partitions(owned))));
    }

    private static JoinGroupRequestData request(String id, String protocol, int... owned) {
        var request =
                new JoinGroupRequestData()
                        .setGroupId(GROUP)
                        .setMemberId(id)
                        .setGroupInstanceId("pod")
                        .setProtocolType("consumer");
        request.protocols()
                .add(
                        new JoinGroupRequestProtocol()
                                .setName(protocol)
                                .setMetadata(subscription(owned).toByteArray()));
        return request;
    }

    private void storeAll() {
        coordinator.tick();
        log.commit();
        coordinator.tick();
    }

    private ConsumerGroupHeartbeatResponseData send(ConsumerGroupHeartbeatRequestData asked) {
        Heartbeat heartbeat = Heartbeats.of(asked.setServerAssignor("range"));
        var response = coordinator.with(led -> EpochGroupsApi.serve(led, heartbeat)).response();
        storeAll();
        return response;
    }

    private ClassicMembers mixed() {
        return coordinator.with(led -> ClassicMembers.of(led, GROUP).orElseThrow());
    }

    private JoinGroupResponseData rejoin(String id, int... owned) {
        var response =
                mixed().join(request(id, "range", owned), (short) 9, member(id).build(), _ -> true);
        storeAll();
        return response;
    }

    private List<TopicPartition> sync(JoinGroupResponseData joined) {
        var request =
                new SyncGroupRequestData()
                        .setMemberId(joined.memberId())
                        .setGenerationId(joined.generationId());
        return ConsumerProtocol.deserializeAssignment(
                        ByteBuffer.wrap(mixed().sync(request).assignment()))
                .partitions();
    }

    private Errors error(Consumer<Coordinator.Term> work) {
        return KafkaErrors.ofGroup(() -> work.accept(coordinator.with(led -> led))).error();
    }

    private Errors heartbeat(String id, int generation) {
        return error(_ -> mixed().heartbeat(id, "pod", generation));
    }

    private Errors commit(int generation, int partition) {
        return error(led ->
                new CommitFence(led, GROUP, OLD, "pod", generation)
                        .requireMayCommit((short) 8, Set.of(ORDERS.get(partition).getId())));
    }

    private String summary() {
        return GroupSummaries.listed(coordinator).stream()
                .map(one -> one.groupType() + " " + one.groupState())
                .findAny()
                .orElseThrow();
    }

    @Test
    void aCooperativeMemberKeepsReadingWhileItHandsAPartitionOver() {
        assertThat(assigned(send(join("new", "orders")))).isEmpty();
        log.elect(true);
        assertThat(heartbeat(OLD, 5)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);

        assertThat(sync(rejoin(OLD, 0, 1))).isEqualTo(partitions(0));
        assertThat(assigned(send(plain("new", 6)))).isEmpty();
        assertThat(commit(5, 1)).isEqualTo(Errors.NONE);
        log.elect(true);
        JoinGroupResponseData joined = rejoin(OLD, 0);
        assertThat(sync(joined)).isEqualTo(partitions(0));

        assertThat(assigned(send(plain("new", 6)))).map(PartitionKey::index).containsExactly(1);
        assertThat(heartbeat(OLD, joined.generationId())).isEqualTo(Errors.NONE);
        assertThat(commit(5, 1)).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(summary()).isEqualTo("consumer Stable");
    }

    @Test
    void anEagerMemberRejoinsOnceAndMayRepeatItsJoin() {
        var _ = send(join("new", "orders"));

        var lost = rejoin(OLD);

        assertThat(rejoin(OLD)).isEqualTo(lost);
        assertThat(lost.leader()).isEmpty();
        assertThat(sync(lost)).isEqualTo(partitions(0));
        assertThat(assigned(send(plain("new", 6)))).hasSize(1);
    }

    @Test
    void aPartitionThatAMemberIsGivingUpHasNoSecondOwner() {
        storeClassic(subscription(0, 1), new Assignment(partitions(0)));

        assertThat(assigned(send(join("new", "orders")))).isEmpty();

        var _ = rejoin(OLD, 0);
        assertThat(assigned(send(plain("new", 6)))).hasSize(1);
    }

    @Test
    void aMemberThatWaitsInARebalanceIsToldToJoinAgain() {
        var second = request("", "range").setGroupInstanceId("other");
        CompletableFuture<JoinGroupResponseData> waiting =
                coordinator.with(led ->
                        GroupsApi.join(
                                led, second, (short) 9, member("").setInstanceId("other").build()));

        assertThat(assigned(send(join("new", "orders")))).isEmpty();

        assertThat(Errors.forCode(waiting.resultNow().errorCode()))
                .isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        assertThat(mixed().group().members()).hasSize(3);
    }

    @Test
    void aStaticMemberKeepsItsPartitionsThroughARestartInEitherProtocol() {
        var upgraded = send(join("new", "orders").setInstanceId("pod"));
        assertThat(assigned(upgraded)).hasSize(2);
        assertThat(heartbeat(OLD, 5)).isEqualTo(Errors.FENCED_INSTANCE_ID);
        var _ = send(plain("new", Heartbeat.RESTARTS).setInstanceId("pod"));
        log.elect(true);

        assertThat(sync(rejoin(""))).isEqualTo(partitions(0, 1));

        coordinator.tick();
        assertThat(summary()).isEqualTo("classic PreparingRebalance");
    }

    @Test
    void theGroupGetsALeaderOnceOnlyClassicMembersRemainEvenIfTheCoordinatorMoves() {
        var _ = send(join("new", "orders"));
        var _ = sync(rejoin(OLD));
        var _ = send(plain("new", Heartbeat.LEAVES));
        assertThat(heartbeat(OLD, 6)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        JoinGroupResponseData joined = rejoin(OLD);
        assertThat(summary()).as("before its SyncGroup").isEqualTo("consumer Stable");
        assertThat(sync(joined)).isEqualTo(partitions(0, 1));
        coordinator.tick();
        log.elect(true);

        assertThat(heartbeat(OLD, 7)).isEqualTo(Errors.NONE);
        storeAll();

        assertThat(summary()).isEqualTo("classic PreparingRebalance");
        assertThat(commit(7, 1)).isEqualTo(Errors.NONE);
        var leading =
                coordinator.with(led ->
                        GroupsApi.join(led, request(OLD, "range"), (short) 9, member(OLD).build()));
        assertThat(leading.resultNow())
                .returns(OLD, JoinGroupResponseData::leader)
                .returns(8, JoinGroupResponseData::generationId);
    }

    @Test
    void aNewCoordinatorHasTheClassicGroupIfTheUpgradeWasNotStored() {
        var _ =
                coordinator.with(
                        led -> EpochGroupsApi.serve(led, Heartbeats.of(join("new", "orders"))));
        coordinator.tick();
        coordinator.resign();
        assertThat(summary()).isEqualTo("consumer Reconciling");

        log.elect(true);

        assertThat(summary()).isEqualTo("classic Stable");
    }

    @Test
    void theDataThatLibrdkafkasStickyAssignorLeavesInAnAssignmentIsNoObstacle() {
        var assignment = new Assignment(partitions(0, 1), ByteBuffer.allocate(4));
        storeClassic(subscription(), assignment, "cooperative-sticky");

        assertThat(error(_ -> send(join("new", "orders")))).isEqualTo(Errors.NONE);
        assertThat(summary()).startsWith("consumer");
    }

    @Test
    void aGroupWithACustomAssignorStaysAsItIs() {
        storeClassic(
                subscription(), new Assignment(partitions(0, 1), ByteBuffer.allocate(4)), "stream");

        assertThat(error(_ -> send(join("new", "orders")))).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        assertThat(summary()).isEqualTo("classic Stable");
    }

    @Test
    void rejectsAClassicMemberThatHasNothingInCommonWithTheOthers() {
        var _ = send(join("new", "orders"));
        Member other = member("").setInstanceId("other").build();

        assertThat(List.of(request("", "sticky"), request("", "range").setProtocolType("connect")))
                .map(one ->
                        error(_ ->
                                mixed().join(
                                                one.setGroupInstanceId("other"),
                                                (short) 9,
                                                other,
                                                _ -> true)))
                .containsOnly(Errors.INCONSISTENT_GROUP_PROTOCOL);
    }

    @Test
    void aClassicMemberGetsNoTopicThatItMayNotSee() {
        var _ = send(join("new", "orders"));

        var joined =
                mixed().join(request(OLD, "range"), (short) 9, member(OLD).build(), _ -> false);
        storeAll();

        assertThat(sync(joined)).isEmpty();
    }

    @Test
    void aClassicMemberHasItsOwnSessionAndMustRejoinInTime() {
        var _ = send(join("new", "orders"));
        EpochMember old = mixed().group().member(OLD, null);
        assertThat(old.hasTimedOut(45_000, old.heard + SESSION_MILLIS - 1)).isFalse();

        var _ = heartbeat(OLD, 5);

        assertThat(mixed().group().tick(old.heard + Heartbeats.REBALANCE_MILLIS))
                .containsExactly(old);
    }

    @Test
    void aClassicMemberReturnsToItsOffsetsAfterARecovery() {
        Set<PartitionKey> none = assigned(send(join("new", "orders")));
        catalogue.putPartitions(
                "orders",
                ORDERS.getFirst().toBuilder()
                        .addRecoveries(Recovery.newBuilder().setEpoch(9))
                        .build());

        assertThat(heartbeat(OLD, 5)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);

        assertThat(assigned(send(owning("new", 6, none)))).hasSize(2);
    }
}
