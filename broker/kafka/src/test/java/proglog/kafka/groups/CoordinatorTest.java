package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupMaxSizeReachedException;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import proglog.LoggedLines;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.groups.ScriptedGroups;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Group;
import proglog.topics.v1.Member;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Recovery;

/// A coordinator whose stored group has the static members a and b, which read the topic orders.
final class CoordinatorTest {

    private static final String GROUP = "billing";
    private static final PartitionEntry ORDERS =
            PartitionEntry.newBuilder().setName("orders").setId(7).build();

    private final ScriptedGroups log = new ScriptedGroups();
    private final CatalogueState.Builder catalogue =
            CatalogueState.newBuilder().putPartitions("orders", ORDERS);
    private Runnable onRefresh = () -> {};
    private OffsetsRetention retention = new OffsetsRetention(Duration.ofDays(7));
    private final Coordinator coordinator =
            new Coordinator(
                    new GroupSource(
                            () -> Optional.of(log.store()),
                            catalogue::build,
                            () -> onRefresh.run(),
                            () -> retention,
                            Optional.empty()));

    CoordinatorTest() {
        var generation =
                Generation.newBuilder()
                        .setNumber(5)
                        .setProtocolType("consumer")
                        .setProtocol("range")
                        .setMillis(1);
        for (String name : List.of("a", "b")) {
            generation.addMembers(
                    member(name, name + ".1")
                            .setSubscription(subscription("orders"))
                            .setAssignment(ByteString.copyFromUtf8("for " + name)));
        }
        store(Group.newBuilder().setName(GROUP).setGeneration(generation));
    }

    private void store(Group.Builder group) {
        var _ = log.store().change(1, group.build());
        log.commit();
    }

    private static Member.Builder member(String instance, String id) {
        return Member.newBuilder()
                .setInstanceId(instance)
                .setId(id)
                .setSessionMillis(600_000)
                .setRebalanceMillis(600_000);
    }

    private static ByteString subscription(String topic) {
        return ByteString.copyFrom(
                ConsumerProtocol.serializeSubscription(
                        new ConsumerPartitionAssignor.Subscription(List.of(topic))));
    }

    // With an empty id, the instance has just started.
    private CompletableFuture<JoinGroupResponseData> join(
            String instance, String id, String topic, int version) {
        var request =
                new JoinGroupRequestData()
                        .setGroupId(GROUP)
                        .setGroupInstanceId(instance)
                        .setMemberId(id)
                        .setProtocolType("consumer");
        request.protocols()
                .add(
                        new JoinGroupRequestProtocol()
                                .setName("range")
                                .setMetadata(subscription(topic).toByteArray()));
        return coordinator.with(
                led -> GroupsApi.join(led, request, (short) version, member(instance, id).build()));
    }

    private ConsumerGroup group() {
        return coordinator.with(led -> led.find(GROUP, Errors.GROUP_ID_NOT_FOUND));
    }

    private Errors check(String instance, String id) {
        return KafkaErrors.ofGroup(() -> StaticMembers.requireCurrent(group(), id, instance))
                .error();
    }

    private static Errors error(CompletableFuture<JoinGroupResponseData> joined) {
        return Errors.forCode(joined.resultNow().errorCode());
    }

    @Test
    void aRestartedMemberKeepsItsPartitionsAndTheNextCoordinatorFencesItsFormerId() {
        var joined = join("b", "", "orders", 9);
        assertThat(joined).isNotDone();
        log.commit();
        String id = joined.join().memberId();
        log.elect(true);

        assertThat(joined.join().leader()).isEqualTo("a.1");
        assertThat(joined.join().skipAssignment()).isFalse();
        assertThat(group().sync(id, 5, Map.of(), 0).resultNow().assignment())
                .asString()
                .isEqualTo("for b");
        assertThat(check("b", id)).isEqualTo(Errors.NONE);
        assertThat(check("b", "b.1")).isEqualTo(Errors.FENCED_INSTANCE_ID);
    }

    @Test
    void aRestartedGroupLeaderComputesNoAssignmentInAnyVersion() {
        log.commitAtOnce();
        JoinGroupResponseData newer = join("a", "", "orders", 9).join();
        JoinGroupResponseData older = join("a", "", "orders", 8).join();

        assertThat(newer.leader()).isEqualTo(newer.memberId());
        assertThat(newer.skipAssignment()).isTrue();
        assertThat(newer.members()).map(one -> one.groupInstanceId()).containsExactly("a", "b");
        assertThat(older.leader()).isEqualTo(newer.memberId()).isNotEqualTo(older.memberId());
        assertThat(older.skipAssignment()).isFalse();
        assertThat(group().state()).isEqualTo(ConsumerGroup.State.STABLE);
    }

    @Test
    void aRestartThatIsNotStoredIsRetried() {
        var joined = join("b", "", "orders", 9);
        log.elect(true);

        assertThat(joined.join().errorCode()).isEqualTo(Errors.NOT_COORDINATOR.code());
        assertThat(check("b", "b.1")).isEqualTo(Errors.NONE);
    }

    @Test
    void aRestartWithOtherTopicsRebalancesAndIsNotFencedByACoordinatorThatMissedIt() {
        var replaced = join("b", "", "refunds", 9);
        var joined = join("b", "", "refunds", 9);
        assertThat(error(replaced)).isEqualTo(Errors.FENCED_INSTANCE_ID);
        assertThat(join("a", "a.1", "orders", 9).resultNow().members()).hasSize(2);
        assertThat(joined.resultNow().generationId()).isEqualTo(6);

        log.elect(true);

        assertThat(check("b", joined.resultNow().memberId())).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void doesNotKnowAMemberByAnInstanceIdThatNobodyHas() {
        assertThat(check("stranger", "a.1")).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void beginsNoGenerationBetweenTheMembersThatLeaveTogether() {
        var joined = join("b", "b.1", "refunds", 9);
        var both =
                Stream.of("a", "b")
                        .map(one -> new MemberIdentity().setGroupInstanceId(one))
                        .toList();

        var _ = coordinator.with(led -> Departures.leave(led, GROUP, both));

        assertThat(error(joined)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(group().state()).isEqualTo(ConsumerGroup.State.EMPTY);
    }

    @Test
    void rejectsASyncThatNamesAnotherProtocol() {
        var request = new SyncGroupRequestData().setMemberId("a.1").setGenerationId(5);
        GroupsApi.requireProtocol(group(), request.setProtocolName("range"), 0);

        assertThat(
                        KafkaErrors.ofGroup(() ->
                                        GroupsApi.requireProtocol(
                                                group(), request.setProtocolName("sticky"), 0))
                                .error())
                .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
    }

    @Test
    void anIncarnationGrowsEvenIfTheClockGoesBack() {
        assertThat(StaticMembers.nextMemberId("a", Optional.of("a.900"), 3))
                .startsWith("a-")
                .endsWith(".901");
    }

    @Test
    void givesOutAssignmentsOnceTheyAreStored() {
        var _ = join("a", "a.1", "orders", 9);
        var _ = join("b", "b.1", "orders", 9);
        var synced = coordinator.with(led -> group().sync("a.1", 6, Map.of(), led.now()));
        var saved = coordinator.with(led -> led.save(GROUP, group()));
        assertThat(synced).isNotDone();

        log.commit();

        assertThat(saved.join()).isTrue();
        assertThat(synced.resultNow().errorCode()).isZero();
    }

    @Test
    void sendsWaitingMembersAwayWhenAnotherNodeLeads() {
        var joined = join("c", "", "orders", 9);
        log.elect(false);
        coordinator.tick();

        assertThat(error(joined)).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(check("a", "a.1")).isEqualTo(Errors.NOT_COORDINATOR);
    }

    @Test
    void expiresStoredMembersThatNeverReturnAndThenUnloadsTheirGroup() {
        store(
                Group.newBuilder()
                        .setName(GROUP)
                        .setGeneration(
                                Generation.newBuilder()
                                        .addMembers(member("a", "a.1").setSessionMillis(0))));
        coordinator.tick();
        assertThat(coordinator.with(Coordinator.Term::inUse)).containsOnlyKeys(GROUP);

        log.commit();
        coordinator.tick();

        assertThat(coordinator.with(Coordinator.Term::inUse)).isEmpty();
        assertThat(group().state()).isEqualTo(ConsumerGroup.State.EMPTY);
    }

    @Test
    void rebalancesOnlyForTheRecoveryOfAPartitionThatTheGroupReads() {
        var recovered = ORDERS.toBuilder().addRecoveries(Recovery.newBuilder().setEpoch(9)).build();
        catalogue.putPartitions("other", recovered.toBuilder().setName("other").setId(8).build());
        assertThat(group().state()).isEqualTo(ConsumerGroup.State.STABLE);

        catalogue.putPartitions("orders", recovered);
        assertThat(group().state()).isEqualTo(ConsumerGroup.State.PREPARING);

        var _ = join("a", "a.1", "orders", 9);
        var _ = join("b", "b.1", "orders", 9);
        catalogue.removePartitions("other");
        assertThat(group().state()).isEqualTo(ConsumerGroup.State.COMPLETING);
    }

    private Group stored(String name) {
        return coordinator.with(led -> led.stored(name));
    }

    private void storeCommit(String group, long partitionId, long millis) {
        store(
                Group.newBuilder()
                        .setName(group)
                        .putCommits(partitionId, Commit.newBuilder().setMillis(millis).build()));
    }

    @Test
    void sweepsIdleGroupsButNotOneThatCommitsMeanwhile() {
        for (int i = 0; i < 150; i++) {
            storeCommit("idle-" + i, 7, 1);
        }
        log.commitAtOnce();
        coordinator.sweep();
        storeCommit("woken", 7, 1);
        storeCommit(GROUP, 99, 1);
        onRefresh = () -> storeCommit("woken", 7, System.currentTimeMillis());

        coordinator.sweep();

        assertThat(log.store().groups()).containsOnlyKeys(GROUP, "woken");
        assertThat(log.store().groups().values()).noneMatch(group -> group.containsCommits(99));
    }

    @Test
    void byDefaultAnIdleGroupKeepsItsOffsetsUntilTheirTopicIsDeleted() {
        retention = OffsetsRetention.DEFAULT;
        storeCommit("yearly", 7, 1);
        log.commitAtOnce();

        coordinator.sweep();
        assertThat(stored("yearly").getCommitsMap()).containsOnlyKeys(7L);

        catalogue.clearPartitions();
        coordinator.sweep();
        coordinator.sweep();
        assertThat(log.store().groups()).containsOnlyKeys(GROUP);
    }

    @Test
    void aRunningGroupLosesOnlyTheOldOffsetsOfTopicsToWhichItDoesNotSubscribe() {
        catalogue.putPartitions(
                "former", PartitionEntry.newBuilder().setName("former").setId(8).build());
        catalogue.putPartitions(
                "recent", PartitionEntry.newBuilder().setName("recent").setId(9).build());
        storeCommit(GROUP, 7, 1);
        storeCommit(GROUP, 8, 1);
        storeCommit(GROUP, 9, System.currentTimeMillis());
        log.commitAtOnce();

        try (LoggedLines server = LoggedLines.of(GroupRemoval.class.getName())) {
            coordinator.sweep();

            assertThat(stored(GROUP).getCommitsMap()).containsOnlyKeys(7L, 9L);
            assertThat(server.lines())
                    .containsOnlyOnce(
                            "INFO offsets of the consumer group 'billing' have expired, and are"
                                + " deleted: former at 0; raise the setting offsets-retention to"
                                + " keep offsets longer");
        }
    }

    @Test
    void keepsOffsetsAsLongAsTheSettingSaysAndLogsTheirExpiry() {
        Instant used = Instant.now().minus(Duration.ofDays(31)).truncatedTo(ChronoUnit.SECONDS);
        Commit commit = Commit.newBuilder().setOffset(42).setMillis(used.toEpochMilli()).build();
        store(Group.newBuilder().setName("monthly").putCommits(7, commit));
        log.commitAtOnce();
        retention = new OffsetsRetention(Duration.ofDays(32));
        coordinator.sweep();
        assertThat(log.store().groups()).containsKey("monthly");

        try (LoggedLines server = LoggedLines.of(GroupRemoval.class.getName())) {
            retention = new OffsetsRetention(Duration.ofDays(30));
            coordinator.sweep();

            assertThat(log.store().groups()).doesNotContainKey("monthly");
            assertThat(server.lines())
                    .containsOnlyOnce(
                            "INFO the consumer group 'monthly' has expired, without a member or a commit since %s; its offsets are deleted: orders at 42; raise the setting offsets-retention to keep offsets longer"
                                    .formatted(used));
        }
    }

    @Test
    void offsetsAreDatedAndExpireByTheClustersClock() {
        Duration week = Duration.ofDays(7);
        storeCommit("idle", 7, System.currentTimeMillis());
        log.commitAtOnce();

        log.setClock(Duration.ZERO, week.plusDays(1));
        coordinator.sweep();
        assertThat(log.store().groups()).containsKey("idle");

        log.setClock(week.plusDays(1), Duration.ZERO);
        Group.Builder late =
                Group.newBuilder().setName("late").putCommits(7, Commit.getDefaultInstance());
        var _ = coordinator.with(led -> led.change(late));
        coordinator.sweep();
        assertThat(log.store().groups()).containsKey("late").doesNotContainKey("idle");
    }

    @Test
    void offsetsDoNotAgeInABackupOrExpireDuringTheHold() {
        long now = System.currentTimeMillis();
        long day = Duration.ofDays(1).toMillis();
        storeCommit("recent", 7, now - 36 * day);
        storeCommit("due", 7, now - 38 * day);
        log.commitAtOnce();
        var clock = catalogue.getRegistryBuilder().getAgeClockBuilder();
        clock.setHeldUntilMillis(now + day)
                .addPausesBuilder()
                .setFromMillis(now - 30 * day)
                .setUntilMillis(now);

        coordinator.sweep();
        assertThat(log.store().groups()).containsOnlyKeys(GROUP, "recent", "due");

        clock.clearHeldUntilMillis();
        coordinator.sweep();
        assertThat(log.store().groups()).containsOnlyKeys(GROUP, "recent");
    }

    @Test
    void aGroupDoesNotComeBackThroughARequestDuringItsDeletion() {
        storeCommit("idle", 99, 1);
        var deletion = Group.newBuilder().setName("idle").setIsDeleted(true);
        var _ = coordinator.with(led -> led.change(deletion));

        assertThat(coordinator.<Optional<ConsumerGroup>>with(led -> led.find("idle"))).isEmpty();
        log.commitAtOnce();
        assertThatThrownBy(() ->
                        new GroupDeletions(coordinator).deleteOffsets("idle", Map.of(99L, "old")))
                .isInstanceOf(GroupIdNotFoundException.class);
        coordinator.sweep();
        log.commit();

        assertThat(log.store().groups()).containsOnlyKeys(GROUP);
    }

    @Test
    void givesTheMembersOfAGroupMoreRoomThanNewcomers() {
        Coordinator.Term term = coordinator.with(led -> led);
        long free = Limits.GROUP_BYTES - group().bytes() - term.stored(GROUP).getSerializedSize();
        term.requireRoom(GROUP, free, false);
        term.requireRoom(GROUP, free + 1, true);

        assertThatThrownBy(() -> term.requireRoom(GROUP, free + 1, false))
                .isInstanceOf(GroupMaxSizeReachedException.class);
    }

    @Test
    void createsNoGroupWhenItLooksForOne() {
        Coordinator.Term term = coordinator.with(led -> led);
        assertThat(term.find("new")).isEmpty();

        ConsumerGroup opened = term.open("new");
        assertThat(term.find("new")).contains(opened);
    }
}
