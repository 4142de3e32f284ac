package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.kafka.groups.Heartbeats.GROUP;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.groups.ScriptedGroups;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Group;
import proglog.topics.v1.GroupDeletion;
import proglog.topics.v1.LiveGroup;
import proglog.topics.v1.Roster;

/// An operator lists, empties and deletes a group. Its static member subscribes to `orders`.
@ParameterizedClass
@ValueSource(strings = {"classic", "consumer"})
final class GroupDeletionsTest {

    private final ScriptedGroups log = new ScriptedGroups();
    private final Coordinator coordinator =
            new Coordinator(
                    new GroupSource(
                            () -> Optional.of(log.store()),
                            CatalogueState::getDefaultInstance,
                            () -> {},
                            () -> OffsetsRetention.DEFAULT,
                            Optional.empty()));
    private final String protocol;

    GroupDeletionsTest(String protocol) {
        this.protocol = protocol;
    }

    @BeforeEach
    void storeTheGroup() {
        log.commitAtOnce();
        Commit commit = Commit.newBuilder().setMillis(Instant.now().toEpochMilli()).build();
        Group.Builder group =
                Group.newBuilder().setName(GROUP).putCommits(7, commit).putCommits(8, commit);
        group.getGenerationBuilder()
                .setNumber(1)
                .setProtocolType("consumer")
                .setProtocol("range")
                .addMembersBuilder()
                .setId("ann")
                .setInstanceId("host")
                .setSessionMillis(600_000)
                .setSubscription(
                        ByteString.copyFrom(
                                ConsumerProtocol.serializeSubscription(
                                        new ConsumerPartitionAssignor.Subscription(
                                                List.of("orders")))));
        log.store().change(1, group.build()).join();
        if (protocol.equals("consumer")) {
            Roster.Builder roster =
                    Roster.newBuilder().setName(GROUP).setEpoch(2).setTargetEpoch(2);
            roster.addMembersBuilder()
                    .setId("ann")
                    .setInstanceId("host")
                    .setEpoch(2)
                    .addTopics("orders");
            log.store().change(1, roster.build()).join();
        }
        coordinator.tick();
    }

    private void delete(Map<Long, String> topics) {
        new GroupDeletions(coordinator)
                .serve(GroupDeletion.newBuilder().setGroup(GROUP).putAllTopics(topics).build());
    }

    private Errors remove(String instance) {
        return Errors.forCode(
                new Departures(coordinator)
                        .leave(GROUP, List.of(new MemberIdentity().setGroupInstanceId(instance)))
                        .getFirst()
                        .errorCode());
    }

    @Test
    void aGroupIsDeletedOnlyAfterItsMemberIsRemoved() {
        assertThat(remove("other")).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThatThrownBy(() -> delete(Map.of())).hasMessageContaining("stop the group's members");

        assertThat(remove("host")).isEqualTo(Errors.NONE);
        delete(Map.of());

        assertThat(log.store().groups()).isEmpty();
        coordinator.tick();
        assertThatThrownBy(() -> delete(Map.of())).hasMessageStartingWith("NOT_FOUND");
        assertThatThrownBy(() -> delete(Map.of(7L, "orders"))).hasMessageStartingWith("NOT_FOUND");
    }

    @Test
    void keepsTheOffsetsOfASubscribedTopic() {
        assertThatThrownBy(() -> delete(Map.of(7L, "orders", 8L, "former")))
                .hasMessageStartingWith("FAILED_PRECONDITION");

        delete(Map.of(8L, "former"));

        assertThat(List.copyOf(log.store().groups().values()).getFirst().getCommitsMap())
                .containsOnlyKeys(7L);
    }

    @Test
    void theGroupIsShownWithItsStateAndItsMemory() {
        assertThat(GroupSummaries.listed(coordinator))
                .map(one -> one.groupType() + " " + one.groupState())
                .containsExactly(protocol + " Stable");
        assertThat(coordinator.with(GroupSummaries::live).values())
                .map(LiveGroup::getState)
                .containsExactly("Stable");
        assertThat(coordinator.with(GroupRoom::usage).values())
                .hasSize(3)
                .allMatch(used -> used > 0 && used < 0.01);
    }
}
