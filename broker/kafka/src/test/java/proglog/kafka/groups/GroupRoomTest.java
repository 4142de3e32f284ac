package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import proglog.kafka.protocol.KafkaErrors;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings.Claim;
import proglog.topics.groups.GroupStore;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.groups.ScriptedGroups;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Group;
import proglog.topics.v1.Member;

final class GroupRoomTest {

    // It stands for thousands of usual groups.
    private static final ByteString MIB = ByteString.copyFrom(new byte[1 << 20]);

    private final ScriptedGroups log = new ScriptedGroups();
    private final GroupStore store = log.store();
    private Coordinator coordinator = newCoordinator();

    private Coordinator newCoordinator() {
        return new Coordinator(
                new GroupSource(
                        () -> Optional.of(store),
                        CatalogueState::getDefaultInstance,
                        () -> {},
                        () -> OffsetsRetention.DEFAULT,
                        Optional.empty()));
    }

    private static boolean isAdmitted(Errors rejection, Runnable request) {
        Errors error = KafkaErrors.ofGroup(request).error();
        assertThat(error).isIn(Errors.NONE, rejection);
        return error == Errors.NONE;
    }

    private boolean commit(String principal, String name, Claim claim) {
        Holder holder = Holder.of(principal, name);
        return isAdmitted(
                Errors.COORDINATOR_LOAD_IN_PROGRESS,
                () -> {
                    new GroupRoom().requireStored(store, holder, name, MIB.size(), claim);
                    Commit commit = Commit.newBuilder().setCommitter(holder.key()).build();
                    Group.Builder group = Group.newBuilder().setName(name).putCommits(7, commit);
                    group.getGenerationBuilder().addMembersBuilder().setSubscription(MIB);
                    var _ = store.change(1, group.build());
                    log.commit();
                });
    }

    private boolean join(String principal, String name) {
        var request = new JoinGroupRequestData().setGroupId(name).setProtocolType("jobs");
        request.protocols()
                .add(new JoinGroupRequestProtocol().setName("any").setMetadata(MIB.toByteArray()));
        Member member =
                Member.newBuilder().setSessionMillis(600_000).setRebalanceMillis(600_000).build();
        return isAdmitted(
                Errors.COORDINATOR_LOAD_IN_PROGRESS,
                () -> {
                    var _ =
                            coordinator.with(led -> {
                                led.room().joins(name, principal);
                                return GroupsApi.join(led, request, (short) 3, member);
                            });
                });
    }

    private static int flood(IntPredicate isAdmitted) {
        int groups = 0;
        while (isAdmitted.test(groups)) {
            groups++;
        }
        return groups;
    }

    @Test
    void aProgramThatMakesUpNamesIsTheOnlyOneToBeRejectedUntilItsGroupsGo() {
        assertThat(flood(i -> commit("sink", "job-" + i, Claim.NEW))).isEqualTo(47);

        assertThat(commit("sink", "billing", Claim.NEW)).isTrue();
        assertThat(commit("other", "job-100", Claim.NEW)).as("another principal").isTrue();
        assertThat(commit("sink", "job-0", Claim.RUNNING)).isTrue();
        assertThat(commit("sink", "job-101", Claim.NEW)).isFalse();

        var _ = store.change(1, Group.newBuilder().setName("job-0").setIsDeleted(true).build());
        var _ = store.change(1, Group.newBuilder().setName("job-1").setIsDeleted(true).build());
        log.commit();
        assertThat(commit("sink", "job-101", Claim.NEW)).isTrue();
    }

    @Test
    void theMembersOfOnePrincipalKeepNoOtherPrincipalsMemberOut() {
        assertThat(flood(i -> join("sink", "g".repeat(i + 1)))).isEqualTo(41);

        assertThat(join("billing", "orders")).isTrue();
        assertThat(coordinator.with(GroupRoom::usage).get("group_members")).isBetween(0.99, 1.01);
    }

    @Test
    void theNextCoordinatorKnowsWhomTheMembersCountFor() {
        assertThat(join("sink", "job")).isTrue();
        ConsumerGroup group = coordinator.with(led -> led.open("job"));
        group.tick(Long.MAX_VALUE / 4); // which ends the rebalance
        group.tick(Long.MAX_VALUE / 2); // and the session
        coordinator.tick();
        log.commit();

        coordinator = newCoordinator();

        assertThat(store.bytesOf(Holder.key("sink"))).isEqualTo(store.bytes()).isPositive();
        assertThat(coordinator.with(led -> led.room().holder(store, "job")).key())
                .isEqualTo(Holder.key("sink"));
    }
}
