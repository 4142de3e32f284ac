package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.kafka.groups.Heartbeats.assigned;
import static proglog.kafka.groups.Heartbeats.join;
import static proglog.kafka.groups.Heartbeats.owning;
import static proglog.kafka.groups.Heartbeats.plain;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import proglog.kafka.protocol.KafkaErrors;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.v1.GroupEntry;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Recovery;
import proglog.topics.v1.Roster;
import proglog.topics.v1.RosterMember;

/// The static member ann has the epoch 2, and both partitions of the topic orders.
final class EpochGroupTest {

    private TopicLayout topics = Heartbeats.topics(Map.of("orders", 2));
    private EpochGroup group = new EpochGroup(Roster.getDefaultInstance(), 0);
    private long now;
    private final Set<PartitionKey> both = assigned(send(join("ann", "orders").setInstanceId("i")));

    private ConsumerGroupHeartbeatResponseData send(ConsumerGroupHeartbeatRequestData asked) {
        return group.heartbeat(Heartbeats.of(asked), topics, _ -> {}, now);
    }

    private Errors error(ConsumerGroupHeartbeatRequestData asked) {
        return KafkaErrors.ofGroup(() -> send(asked)).error();
    }

    // Bob joins, and ann learns which partition she keeps.
    private Set<PartitionKey> beginRebalance() {
        assertThat(assigned(send(join("bob", "orders")))).isEmpty();
        return assigned(send(plain("ann", 2)));
    }

    @Test
    void aMemberGetsAPartitionOnlyAfterItsOwnerHasGivenItUp() {
        Set<PartitionKey> kept = beginRebalance();
        assertThat(send(owning("ann", 2, both)).memberEpoch()).isEqualTo(2);
        var waiting = send(plain("bob", 3));
        assertThat(waiting.assignment()).isNull();
        assertThat(waiting.heartbeatIntervalMs()).isEqualTo(GroupSetting.WAITING_MILLIS);
        assertThat(group.state()).isEqualTo("Reconciling");

        assertThat(send(owning("ann", 2, kept)).memberEpoch()).isEqualTo(3);

        assertThat(assigned(send(plain("bob", 3)))).hasSize(1).doesNotContainAnyElementsOf(kept);
        assertThat(group.state()).isEqualTo("Stable");
    }

    @Test
    void aMemberWithoutTopicsTakesNoPartitionFromThoseThatALeaveHasFreed() {
        var _ = send(join("bob", "orders"));
        var _ = send(plain("ann", Heartbeat.LEAVES));
        assertThat(group.state()).isEqualTo("Assigning");

        var _ = send(join("ann"));

        assertThat(group.target().of("ann")).isEmpty();
        assertThat(group.target().of("bob")).isEqualTo(both);
    }

    @Test
    void anEmptyGroupHasTheTargetOfItsEpoch() {
        var _ = send(plain("ann", Heartbeat.LEAVES));

        assertThat(group.epoch()).isEqualTo(3);
        assertThat(group.target().epoch()).isEqualTo(3);
    }

    @Test
    void anotherAssignorRaisesTheEpoch() {
        assertThat(send(plain("ann", 2).setServerAssignor("uniform")).memberEpoch()).isEqualTo(2);

        assertThat(send(plain("ann", 2).setServerAssignor("range")).memberEpoch()).isEqualTo(3);
    }

    @Test
    void storesOnlyTheMemberThatHasChanged() {
        var _ = group.takeUnstored();
        group.stored(true);
        var _ = send(owning("ann", 2, both));
        assertThat(group.takeUnstored()).isEmpty();

        var _ = send(join("bob", "orders"));

        assertThat(group.takeUnstored().orElseThrow().getMembersList())
                .map(RosterMember::getId)
                .containsExactly("bob");
        assertThat(group.isStored("ann")).isTrue();
        assertThat(group.isStored("bob")).isFalse();
    }

    @Test
    void acceptsThePreviousEpochOnlyFromAMemberThatHasMissedAResponse() {
        Set<PartitionKey> kept = beginRebalance();
        var _ = send(owning("ann", 2, kept));

        assertThat(send(owning("ann", 2, kept)).memberEpoch()).isEqualTo(3);
        assertThat(send(plain("ann", 2)).memberEpoch()).isEqualTo(3);
        assertThat(List.of(owning("ann", 2, both), owning("ann", 1, kept), plain("ann", 4)))
                .map(this::error)
                .containsOnly(Errors.FENCED_MEMBER_EPOCH);
        assertThat(error(plain("cy", 3))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void repeatsAnAssignmentUntilItsMemberHasAcknowledgedIt() {
        assertThat(assigned(send(plain("ann", 2)))).isEqualTo(both);
        assertThat(send(owning("ann", 2, both)).assignment()).isNull();
        Set<PartitionKey> kept = beginRebalance();

        assertThat(assigned(send(plain("ann", 2)))).isEqualTo(kept);
        assertThat(assigned(send(owning("ann", 2, both)))).isEqualTo(kept);
        group = new EpochGroup(group.roster(), now);
        assertThat(assigned(send(plain("ann", 2)))).isEqualTo(kept);

        assertThat(send(owning("ann", 2, kept)).assignment()).isNull();
        assertThat(send(plain("ann", 3)).assignment()).isNull();
    }

    @Test
    void repeatsALostGrantThatIsRevokedSoThatItsMemberHasSomethingToAcknowledge() {
        Set<PartitionKey> kept = beginRebalance();
        var _ = send(owning("ann", 2, kept));
        var _ = send(plain("bob", Heartbeat.LEAVES));
        assertThat(assigned(send(plain("ann", 3)))).as("the lost response").isEqualTo(both);
        var _ = send(join("bob", "orders"));

        assertThat(assigned(send(plain("ann", 3)))).isEqualTo(both);
        assertThat(assigned(send(plain("ann", 4)))).as("if it had the grant").isEqualTo(kept);
        assertThat(assigned(send(owning("ann", 4, both)))).isEqualTo(kept);
        assertThat(assigned(send(plain("ann", 4)))).isEqualTo(kept);
        var _ = send(owning("ann", 4, kept));

        assertThat(assigned(send(plain("bob", 5)))).hasSize(1).doesNotContainAnyElementsOf(kept);
    }

    @Test
    void keepsAMemberThatHasMissedSeveralEpochs() {
        for (int partitions = 3; partitions <= 5; partitions++) {
            topics = Heartbeats.topics(Map.of("orders", partitions));
            var lost = send(plain("ann", 2));
            assertThat(lost.memberEpoch()).isEqualTo(partitions);
            assertThat(assigned(lost)).hasSize(partitions);
        }
        group = new EpochGroup(group.roster(), now);

        assertThat(assigned(send(plain("ann", 2)))).hasSize(5);
    }

    @Test
    void removesAMemberThatKeepsAPartitionBeyondItsRebalanceTimeout() {
        now = 5000;
        var _ = beginRebalance();
        now += Heartbeats.REBALANCE_MILLIS - 1;
        var _ = send(owning("ann", 2, both));
        assertThat(group.tick(now)).isEmpty();

        assertThat(group.tick(now + 1)).map(EpochMember::id).containsExactly("ann");

        assertThat(group.state()).isEqualTo("Assigning");
        assertThat(assigned(send(plain("bob", 3)))).isEqualTo(both);
    }

    @Test
    void removesAMemberWhenItsSessionEnds() {
        now = 7;
        var _ = send(plain("ann", 2));

        assertThat(group.tick(now + 45_000 - 1)).isEmpty();
        assertThat(group.tick(now + 45_000)).hasSize(1);
        assertThat(group.state()).isEqualTo("Empty");
        assertThat(group.bytes()).isZero();
    }

    private void configure(String name, int millis) {
        group.configure(
                GroupEntry.newBuilder().putSettings(name, String.valueOf(millis)).build(),
                BrokerSettings.NONE);
    }

    @Test
    void usesTheSessionTimeoutOfItsSettings() {
        configure("consumer.session.timeout.ms", 60_000);

        assertThat(group.tick(59_999)).isEmpty();
        assertThat(group.tick(60_000)).hasSize(1);
    }

    @Test
    void aChosenHeartbeatIntervalAlsoHoldsForAMemberThatWaits() {
        assertThat(send(plain("ann", 2)).heartbeatIntervalMs()).isEqualTo(1000);

        configure("consumer.heartbeat.interval.ms", 7000);

        assertThat(send(plain("ann", 2)).heartbeatIntervalMs()).isEqualTo(7000);
        assertThat(send(join("bob", "orders")).heartbeatIntervalMs()).isEqualTo(7000);
    }

    @Test
    void theAssignmentIntervalDelaysATargetUnlessAMemberDropsATopic() {
        configure("consumer.assignment.interval.ms", 3000);
        now = 2999;
        assertThat(beginRebalance()).isEqualTo(both);
        assertThat(group.state()).isEqualTo("Assigning");

        now = 3000;
        assertThat(assigned(send(plain("ann", 2)))).hasSize(1);

        var _ = send(plain("ann", 2).setSubscribedTopicNames(List.of()));
        assertThat(group.target().of("bob")).isEqualTo(both);
    }

    @Test
    void aStaticMemberRestartsWithoutARebalanceAndFencesItsFormerProcess() {
        var successor = join("anna", "orders").setInstanceId("i");
        assertThat(error(successor)).isEqualTo(Errors.UNRELEASED_INSTANCE_ID);
        var _ = send(plain("ann", Heartbeat.RESTARTS).setInstanceId("i"));

        assertThat(assigned(send(successor))).isEqualTo(both);
        assertThat(assigned(send(successor))).as("a retry").isEqualTo(both);

        assertThat(group.epoch()).isEqualTo(2);
        assertThat(error(plain("ann", 2).setInstanceId("i"))).isEqualTo(Errors.FENCED_INSTANCE_ID);
        assertThat(group.takeUnstored().orElseThrow().getRemovedList()).containsExactly("ann");
    }

    @Test
    void followsTopicsThatAreCreatedGrownAndDeleted() {
        var _ = send(plain("ann", 2).setSubscribedTopicNames(List.of("orders", "refunds")));
        topics = Heartbeats.topics(Map.of("orders", 3, "refunds", 1, "other", 1));
        assertThat(assigned(send(plain("ann", 3)))).hasSize(4);

        topics = Heartbeats.topics(Map.of("orders", 3, "refunds", 1));
        assertThat(send(plain("ann", 4)).memberEpoch()).isEqualTo(4);

        topics = Heartbeats.topics(Map.of("refunds", 1));
        assertThat(assigned(send(plain("ann", 4)))).hasSize(1);
    }

    @Test
    void usesTheAssignorThatMostMembersAskFor() {
        assertThat(Target.assignor(group.members())).isEqualTo(Assignor.UNIFORM);
        var _ = send(join("bob", "orders").setServerAssignor("range"));
        assertThat(Target.assignor(group.members())).isEqualTo(Assignor.RANGE);
        assertThat(group.target().of("ann")).map(PartitionKey::index).containsExactly(0);
    }

    @Test
    void aNewCoordinatorLeavesAStableGroupAsItIs() {
        group = new EpochGroup(group.roster(), now);

        assertThat(send(owning("ann", 2, both)).memberEpoch()).isEqualTo(2);
        assertThat(group.takeUnstored()).isEmpty();
    }

    @Test
    void fencesOnlyTheOwnerOfARecoveredPartitionAndKeepsThatPartitionForIt() {
        Set<PartitionKey> kept = beginRebalance();
        var _ = send(owning("ann", 2, kept));
        var _ = send(owning("bob", 3, assigned(send(plain("bob", 3)))));
        List<PartitionEntry> partitions = new ArrayList<>(Heartbeats.partitions("orders", 2));
        int index = kept.iterator().next().index();
        partitions.set(
                index,
                partitions.get(index).toBuilder()
                        .addRecoveries(Recovery.newBuilder().setEpoch(9))
                        .build());
        topics = TopicLayout.of(Map.of("orders", partitions));

        assertThat(error(plain("ann", 3))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(send(plain("bob", 3)).assignment()).isNull();

        assertThat(assigned(send(join("ann", "orders").setInstanceId("i")))).isEqualTo(kept);
        assertThat(group.member("ann", null).assigned.values())
                .containsExactly(kept.iterator().next().owned(4, 9));
        assertThat(error(plain("ann", 4))).isEqualTo(Errors.NONE);
    }

    @Test
    void asksForRoomForMembersAndPartitions() {
        List<Long> claims = new ArrayList<>();
        long before = group.bytes();
        topics = Heartbeats.topics(Map.of("orders", 2, "refunds", 50));

        var _ = group.heartbeat(Heartbeats.of(join("bob", "refunds")), topics, claims::add, now);

        assertThat(claims).hasSize(2);
        assertThat(group.bytes() - before).isEqualTo(claims.getFirst() + claims.getLast());
    }
}
