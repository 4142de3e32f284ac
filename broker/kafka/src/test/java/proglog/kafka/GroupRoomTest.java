package proglog.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.consensus.Share;
import proglog.kafka.GroupRoom.Claim;
import proglog.named.GroupStore;
import proglog.named.ScriptedGroups;
import proglog.named.v1.Commit;
import proglog.named.v1.Group;

final class GroupRoomTest {

    private static final ByteString MIB = ByteString.copyFrom(new byte[1 << 20]);

    private final ScriptedGroups log = new ScriptedGroups();
    private final GroupStore store = log.store();
    private final GroupRoom room = new GroupRoom();

    private static void assertLimit(int multiple, LongConsumer require) {
        require.accept(multiple * Limits.GROUPS_BYTES);
        assertThatThrownBy(() -> require.accept(multiple * Limits.GROUPS_BYTES + 1))
                .isInstanceOf(CoordinatorLoadInProgressException.class);
    }

    // Stores about 1 MiB, which stands for thousands of usual groups.
    private boolean commit(int committer, String name, Claim claim) {
        Commit commit = Commit.newBuilder().setCommitter(committer).build();
        Errors error = Errors.INVALID_COMMIT_OFFSET_SIZE;
        if (KafkaErrors.ofGroup(
                        () -> room.requireStored(store, committer, name, MIB.size(), claim, error))
                .is(error)) {
            return false;
        }
        Group.Builder group = Group.newBuilder().setName(name).putCommits(7, commit);
        group.getGenerationBuilder().addMembersBuilder().setSubscription(MIB);
        var _ = store.change(1, group.build());
        log.commit();
        return true;
    }

    private int flood(int committer, IntFunction<String> names, Claim claim) {
        int groups = 0;
        while (commit(committer, names.apply(groups), claim)) {
            groups++;
        }
        return groups;
    }

    @Test
    void aProgramThatMakesUpNamesIsTheOnlyOneToBeRejectedUntilItsGroupsGo() {
        assertThat(flood(1, i -> "job-" + i, Claim.NEW)).isEqualTo(15);
        assertThat(store.usage(64 << 20, new Share(4), new Share(2))).isBetween(0.9, 1.0);
        assertThat(flood(1, i -> "other-job-" + i, Claim.NEW)).isEqualTo(12);

        assertThat(commit(1, "billing", Claim.NEW_WITHOUT_MEMBERS)).isTrue();
        assertThat(commit(2, "job-100", Claim.METADATA)).as("another principal").isTrue();
        assertThat(commit(1, "job-0", Claim.ESTABLISHED)).isTrue();
        assertThat(commit(1, "job-101", Claim.NEW)).isFalse();

        for (int i = 0; i < 15; i++) {
            var _ =
                    store.change(
                            1, Group.newBuilder().setName("job-" + i).setIsDeleted(true).build());
        }
        log.commit();
        assertThat(store.bytesOf(1, "job-101")).isZero();
        assertThat(commit(1, "job-101", Claim.NEW)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, true, 31",
        "false, false, false, 39",
        "false, true, false, 47",
        "true, false, false, 55"
    })
    void aPrincipalLosesItsEstablishedGroupsLastAndLeavesRoomWhateverItsNames(
            boolean hasCommits, boolean isMember, boolean isBulky, int groups) {
        Claim claim = Claim.of(hasCommits, isMember, isBulky);

        assertThat(flood(1, i -> "g".repeat(i + 1), claim)).isEqualTo(groups);
        assertThat(commit(2, "billing", Claim.METADATA)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"false, false, 1", "true, false, 2", "true, true, 3"})
    void rejectsTheirMembersLast(boolean hasCommits, boolean isMember, int multiple) {
        assertLimit(multiple, bytes -> room.requireMembers(bytes, hasCommits, isMember));
    }
}
