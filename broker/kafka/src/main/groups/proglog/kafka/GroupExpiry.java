package proglog.kafka;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import proglog.named.v1.Commit;
import proglog.named.v1.Group;

/// Decides what becomes of a group without members. The times are stored with its commits and its
/// last generation, so every coordinator comes to the same result.
final class GroupExpiry {

    private static final Duration UNUSED = Duration.ofMinutes(10); // then one without commits goes
    private static final Duration ABANDONED = Duration.ofDays(7); // then any goes, as in Kafka

    private GroupExpiry() {}

    /// The change of `group` that is due at the time `millis`, if any.
    ///
    /// @param partitions the ids of all partitions that exist
    static Optional<Group.Builder> due(Group group, Set<Long> partitions, long millis) {
        Group.Builder change = Group.newBuilder().setName(group.getName());
        // What an earlier version has stored has no time. It gets one by being stored again.
        if (group.hasGeneration() && group.getGeneration().getMillis() == 0) {
            change.setGeneration(group.getGeneration());
        }
        group.getCommitsMap()
                .forEach((partitionId, commit) -> {
                    if (!partitions.contains(partitionId)) {
                        change.addForgotten(partitionId);
                    } else if (commit.getMillis() == 0) {
                        change.putCommits(partitionId, commit);
                    }
                });
        if (change.hasGeneration() || change.getCommitsCount() + change.getForgottenCount() > 0) {
            return Optional.of(change);
        }
        long used =
                group.getCommitsMap().values().stream()
                        .mapToLong(Commit::getMillis)
                        .reduce(group.getGeneration().getMillis(), Math::max);
        long kept =
                group.getCommitsMap().values().stream()
                        .mapToLong(commit ->
                                Math.max(ABANDONED.toMillis(), commit.getRetentionMillis()))
                        .max()
                        .orElse(UNUSED.toMillis());
        return millis - used >= kept ? Optional.of(change.setIsDeleted(true)) : Optional.empty();
    }

    /// `change` with the time `millis` on all that it stores.
    static Group dated(Group.Builder change, long millis) {
        Group.Builder dated = change.clone();
        if (change.hasGeneration()) {
            dated.getGenerationBuilder().setMillis(millis);
        }
        change.getCommitsMap()
                .forEach((partitionId, commit) ->
                        dated.putCommits(
                                partitionId, commit.toBuilder().setMillis(millis).build()));
        return dated.build();
    }
}
