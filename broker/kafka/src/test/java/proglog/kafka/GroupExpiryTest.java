package proglog.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import proglog.named.OffsetsRetention;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.Commit;
import proglog.named.v1.Generation;
import proglog.named.v1.Group;

final class GroupExpiryTest {

    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final Commit COMMIT = Commit.newBuilder().setOffset(5).build();

    private static Optional<Group.Builder> due(Group group, long millis) {
        return GroupExpiry.due(
                group,
                Set.of(1L),
                one ->
                        OffsetsRetention.DEFAULT.hasExpired(
                                one, CatalogueState.getDefaultInstance(), millis));
    }

    @Test
    void deletesAGroupSevenDaysAfterItsLastStoredCommitOrMember() {
        Group committed = GroupExpiry.dated(Group.newBuilder().putCommits(1, COMMIT), DAY);
        Group left =
                committed.toBuilder()
                        .setGeneration(Generation.newBuilder().setMillis(3 * DAY))
                        .build();

        assertThat(due(committed, 8 * DAY - 1)).isEmpty();
        assertThat(due(committed, 8 * DAY).orElseThrow().getIsDeleted()).isTrue();
        assertThat(due(left, 10 * DAY - 1)).isEmpty();
        assertThat(
                        due(left.toBuilder().clearCommits().build(), 4 * DAY)
                                .orElseThrow()
                                .getIsDeleted())
                .isTrue();
    }

    @Test
    void keepsAGroupLongerIfACommitAsksForThat() {
        Commit kept = COMMIT.toBuilder().setRetentionMillis(30 * DAY).build();
        Group group = GroupExpiry.dated(Group.newBuilder().putCommits(1, kept), DAY);

        assertThat(due(group, 31 * DAY - 1)).isEmpty();
        assertThat(due(group, 31 * DAY)).isPresent();
    }

    @Test
    void countsFromNowForWhatAnEarlierVersionHasStored() {
        Group old =
                Group.newBuilder()
                        .putCommits(1, COMMIT)
                        .setGeneration(Generation.newBuilder().setNumber(4))
                        .build();

        Group dated = GroupExpiry.dated(due(old, 100 * DAY).orElseThrow(), 100 * DAY);

        assertThat(dated.getIsDeleted()).isFalse();
        assertThat(dated.getCommitsOrThrow(1).getOffset()).isEqualTo(5);
        assertThat(dated.getGeneration().getNumber()).isEqualTo(4);
        assertThat(due(dated, 106 * DAY)).isEmpty();
        assertThat(due(dated, 107 * DAY)).isPresent();
    }

    @Test
    void deletesTheCommitsOfADeletedPartition() {
        Group group =
                GroupExpiry.dated(
                        Group.newBuilder().putCommits(1, COMMIT).putCommits(2, COMMIT), DAY);

        assertThat(due(group, DAY).orElseThrow().getForgottenList()).containsExactly(2L);
    }
}
