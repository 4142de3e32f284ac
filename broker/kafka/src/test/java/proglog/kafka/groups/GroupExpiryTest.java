package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Group;

final class GroupExpiryTest {

    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final Commit COMMIT = Commit.newBuilder().setOffset(5).build();
    private static final CatalogueState ALL = CatalogueState.getDefaultInstance();

    private OffsetsRetention retention = new OffsetsRetention(Duration.ofDays(7));

    private Optional<Group.Builder> due(Group group, long millis) {
        return GroupExpiry.due(group, Set.of(1L), one -> retention.hasExpired(one, ALL, millis));
    }

    @Test
    void byDefaultOnlyAGroupWithoutOffsetsExpires() {
        retention = OffsetsRetention.DEFAULT;
        Group.Builder left = Group.newBuilder().setGeneration(Generation.getDefaultInstance());

        assertThat(due(GroupExpiry.dated(left, DAY), DAY + 599_999)).isEmpty();
        assertThat(due(GroupExpiry.dated(left, DAY), DAY + 600_000)).isPresent();
        assertThat(due(GroupExpiry.dated(left.putCommits(1, COMMIT), DAY), 100_000 * DAY))
                .isEmpty();
    }

    @Test
    void eachOffsetHasItsOwnAgeButOnlyAnEmptyGroupsGenerationCounts() {
        Group group =
                Group.newBuilder()
                        .setGeneration(Generation.newBuilder().setMillis(2 * DAY))
                        .putCommits(1, COMMIT.toBuilder().setMillis(DAY).build())
                        .putCommits(2, COMMIT.toBuilder().setMillis(5 * DAY).build())
                        .build();

        assertThat(retention.expired(group, true, ALL, 8 * DAY)).containsExactly(1L);
        assertThat(retention.expired(group, false, ALL, 9 * DAY - 1)).isEmpty();
        assertThat(retention.expired(group, false, ALL, 9 * DAY)).containsExactly(1L);
        assertThat(retention.hasExpired(group, ALL, 12 * DAY - 1)).isFalse();
        assertThat(retention.hasExpired(group, ALL, 12 * DAY)).isTrue();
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

    @ParameterizedTest
    @CsvSource({"7, 30", "7, 1", "0, 1"})
    void theRetentionOfACommitReplacesTheSetting(int settingDays, int askedDays) {
        retention = new OffsetsRetention(Duration.ofDays(settingDays));
        Commit kept = COMMIT.toBuilder().setRetentionMillis(askedDays * DAY).build();
        Group group = GroupExpiry.dated(Group.newBuilder().putCommits(1, kept), DAY);

        assertThat(due(group, DAY + askedDays * DAY - 1)).isEmpty();
        assertThat(due(group, DAY + askedDays * DAY)).isPresent();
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
