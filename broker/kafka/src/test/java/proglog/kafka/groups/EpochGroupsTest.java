package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.kafka.groups.Heartbeats.GROUP;
import static proglog.kafka.groups.Heartbeats.assigned;
import static proglog.kafka.groups.Heartbeats.join;
import static proglog.kafka.groups.Heartbeats.owning;
import static proglog.kafka.groups.Heartbeats.plain;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.groups.ScriptedGroups;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Group;
import proglog.topics.v1.GroupEntry;
import proglog.topics.v1.Member;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Recovery;
import proglog.topics.v1.Roster;

/// A coordinator with groups of both protocols. The topic orders has two partitions.
final class EpochGroupsTest {

    private static final List<PartitionEntry> ORDERS = Heartbeats.partitions("orders", 2);
    private static final long FIRST = ORDERS.getFirst().getId();
    private static final long SECOND = ORDERS.getLast().getId();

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

    EpochGroupsTest() {
        ORDERS.forEach(partition -> catalogue.putPartitions(partition.getName(), partition));
    }

    private ConsumerGroupHeartbeatResponseData send(ConsumerGroupHeartbeatRequestData asked) {
        return coordinator.with(led ->
                led.openEpochGroup(GROUP)
                        .heartbeat(
                                Heartbeats.of(asked.setServerAssignor("range")),
                                led.topics(),
                                _ -> {},
                                led.now()));
    }

    private boolean waits(String member) {
        return coordinator.with(led ->
                led.epochGroups().pending(GROUP, led.openEpochGroup(GROUP), member).isPresent());
    }

    private void storeAll() {
        coordinator.tick();
        log.commit();
        coordinator.tick();
    }

    private Errors error(Consumer<Coordinator.Term> work) {
        return KafkaErrors.ofGroup(() -> work.accept(coordinator.with(led -> led))).error();
    }

    private Errors commit(String member, int epoch, Long... partitions) {
        return error(led ->
                new CommitFence(led, GROUP, member, null, epoch)
                        .requireMayCommit((short) 9, Set.of(partitions)));
    }

    private Errors commitInTransaction(String member, int epoch, Long... partitions) {
        return commitInTransaction(5, member, epoch, partitions);
    }

    private Errors commitInTransaction(int version, String member, int epoch, Long... partitions) {
        return error(led ->
                new CommitFence(led, GROUP, member, null, epoch)
                        .requireMayCommitInTransaction((short) version, Set.of(partitions)));
    }

    private void storeClassic(Member... members) {
        var generation =
                Generation.newBuilder()
                        .setNumber(5)
                        .setProtocolType("consumer")
                        .setProtocol("range");
        var _ =
                log.store()
                        .change(
                                1,
                                Group.newBuilder()
                                        .setName(GROUP)
                                        .setGeneration(generation.addAllMembers(List.of(members)))
                                        .build());
        log.commit();
        log.elect(true);
    }

    private static Member classicMember() {
        return Member.newBuilder()
                .setId("old")
                .setSessionMillis(600_000)
                .setRebalanceMillis(600_000)
                .build();
    }

    @Test
    void aMemberWaitsOnlyForItsOwnChangeAndAFailedChangeIsRepeated() {
        var _ = send(join("ann", "orders"));
        storeAll();
        var _ = send(join("bob", "orders"));
        assertThat(waits("bob")).isTrue();
        assertThat(waits("ann")).isFalse();

        log.fail();
        assertThat(waits("bob")).isTrue();
        log.commit();

        assertThat(waits("bob")).isFalse();
        assertThat(log.store().roster(GROUP).orElseThrow().getMembersCount()).isEqualTo(2);
    }

    @Test
    void keepsAChangeThatIsUnderWayWhenItResignsWithinItsTerm() {
        var _ = send(join("ann", "orders"));
        assertThat(waits("ann")).isTrue();

        coordinator.resign();

        assertThat(assigned(send(join("bob", "orders")))).isEmpty();
    }

    @Test
    void acceptsAnEarlierEpochForThePartitionsThatAMemberHasOwnedSince() {
        var _ = send(join("ann", "orders"));
        var _ = send(join("bob", "orders"));
        Set<PartitionKey> kept = assigned(send(plain("ann", 2)));
        assertThat(commit("ann", 2, SECOND)).isEqualTo(Errors.NONE);
        var _ = send(owning("ann", 2, kept));
        assertThat(commit("ann", 2, SECOND)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        var _ = send(plain("bob", Heartbeat.LEAVES));
        assertThat(assigned(send(plain("ann", 3)))).hasSize(2);

        assertThat(commit("ann", 2, FIRST)).isEqualTo(Errors.NONE);
        assertThat(commit("ann", 3, SECOND)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(commit("ann", 3, FIRST, SECOND)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(commitInTransaction("ann", 3, FIRST, SECOND))
                .isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(commit("ann", 5, FIRST)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(commit("bob", 3, SECOND)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(commit("", -1, FIRST)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(commitInTransaction("ann", 2, FIRST)).isEqualTo(Errors.NONE);
        assertThat(commitInTransaction("ann", 3, SECOND)).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(commitInTransaction(6, "ann", 3, SECOND)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(commitInTransaction("bob", 3, SECOND)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(commitInTransaction("", -1, FIRST)).isEqualTo(Errors.NONE);
    }

    @Test
    void aTransactionCommitsForAClassicGroupWhileItCompletesARebalance() {
        assertThat(commitInTransaction("old", 5, FIRST)).isEqualTo(Errors.ILLEGAL_GENERATION);
        storeClassic(classicMember());
        var _ =
                coordinator.with(led ->
                        led.open(GROUP)
                                .join(
                                        classicMember(),
                                        "consumer",
                                        Map.of("range", ByteString.EMPTY),
                                        led.now()));

        assertThat(commit("old", 6, FIRST)).isEqualTo(Errors.REBALANCE_IN_PROGRESS);
        assertThat(commitInTransaction("old", 6, FIRST)).isEqualTo(Errors.NONE);
        assertThat(commitInTransaction("", -1, FIRST)).isEqualTo(Errors.NONE);
        assertThat(commitInTransaction("old", 5, FIRST)).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(commitInTransaction("other", 6, FIRST)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aCommitRefersToTheLogEpochInWhichTheMemberGotThePartition() {
        var _ = send(join("ann", "orders"));
        catalogue.putPartitions(
                "orders",
                ORDERS.getFirst().toBuilder()
                        .addRecoveries(Recovery.newBuilder().setEpoch(9))
                        .build());
        assertThat(logEpoch("ann", 2)).isZero();
        assertThat(logEpoch("", -1)).isEqualTo(9);

        assertThat(logEpoch("ann", send(join("ann", "orders")).memberEpoch())).isEqualTo(9);
        assertThat(commit("ann", 2, FIRST)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
    }

    private int logEpoch(String member, int epoch) {
        return coordinator.with(led ->
                new CommitFence(led, GROUP, member, null, epoch)
                        .requireMayCommitInTransaction((short) 5, Set.of(FIRST))
                        .applyAsInt(FIRST));
    }

    @Test
    void anEmptyGroupTakesTheProtocolOfItsNextMember() {
        storeClassic();
        var _ = send(join("ann", "orders"));
        var _ = send(plain("ann", Heartbeat.LEAVES));
        storeAll();
        assertThat(commit("", -1, FIRST)).isEqualTo(Errors.NONE);
        assertThat(GroupSummaries.listed(coordinator))
                .map(one -> one.groupType())
                .containsExactly("consumer");

        assertThat(error(led -> led.open(GROUP))).isEqualTo(Errors.NONE);
        storeClassic(classicMember());

        assertThat(log.store().roster(GROUP)).isEmpty();
        assertThat(GroupSummaries.listed(coordinator))
                .map(one -> one.groupType())
                .containsExactly("classic");
    }

    @Test
    void expiresAGroupOnlyOnceItHasNoMembers() {
        var _ = send(join("ann", "orders"));
        storeAll();
        log.commitAtOnce();
        Roster longAgo = Roster.newBuilder().setName(GROUP).setEpoch(3).setMillis(1).build();
        var _ = log.store().change(1, longAgo);
        coordinator.sweep();
        assertThat(log.store().groups()).containsOnlyKeys(GROUP);

        var _ = send(plain("ann", Heartbeat.LEAVES));
        storeAll();
        coordinator.sweep();
        assertThat(log.store().groups()).containsOnlyKeys(GROUP);
        var _ = log.store().change(1, longAgo);
        coordinator.sweep();

        assertThat(log.store().bytes()).isZero();
        assertThat(GroupSummaries.listed(coordinator)).isEmpty();
    }

    @Test
    void aNewCoordinatorUsesTheSettingsOfAGroupBeforeAnyHeartbeat() {
        catalogue
                .getRegistryBuilder()
                .putGroups(
                        GROUP,
                        GroupEntry.newBuilder()
                                .putSettings("consumer.session.timeout.ms", "60000")
                                .build());
        var _ = send(join("ann", "orders"));
        storeAll();

        log.elect(true);
        coordinator.tick();

        assertThat(coordinator.with(led -> led.openEpochGroup(GROUP)).sessionMillis())
                .isEqualTo(60_000);
    }

    @Test
    void countsItsMembersAgainstTheLimitOfAGroup() {
        Coordinator.Term term = coordinator.with(led -> led);
        term.requireRoom(GROUP, Limits.GROUP_BYTES - 100, false);

        var _ = send(join("ann", "orders"));

        assertThat(error(led -> led.requireRoom(GROUP, Limits.GROUP_BYTES - 100, false)))
                .isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
    }

    @Test
    void aMemberFetchesOffsetsOnlyInItsOwnEpoch() {
        var _ = send(join("ann", "orders"));

        assertThat(List.of(1, 2))
                .map(epoch ->
                        error(led ->
                                new CommitFence(led, GROUP, "ann", null, epoch).requireMayFetch()))
                .containsExactly(Errors.STALE_MEMBER_EPOCH, Errors.NONE);
    }

    @Test
    void remembersThatItHasCeasedToCoordinate() {
        assertThat(coordinator.resignedNanos()).isEmpty();

        coordinator.close();

        assertThat(coordinator.resignedNanos()).isPresent();
    }
}
