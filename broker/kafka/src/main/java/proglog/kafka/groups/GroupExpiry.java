package proglog.kafka.groups;

import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import proglog.text.VisibleText;
import proglog.topics.catalogue.History;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Group;
import proglog.topics.v1.PartitionEntry;

/// Decides what becomes of a group without members. The times are stored with its commits and its
/// last generation, so every coordinator comes to the same result.
public final class GroupExpiry {

    private static final int SHOWN_OFFSETS = 20;

    private GroupExpiry() {}

    /// The change of `group` that is due, if any.
    ///
    /// @param partitions the ids of all partitions that exist
    static Optional<Group.Builder> due(
            Group group, Set<Long> partitions, Predicate<Group> hasExpired) {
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
        return hasExpired.test(group) ? Optional.of(change.setIsDeleted(true)) : Optional.empty();
    }

    /// The line of the server log for the expiry of `group`.
    static String describe(Group group, CatalogueState all) {
        return "the consumer group '%s' has expired, %s%s"
                .formatted(VisibleText.brief(group.getName()), idle(group, all), advice(group));
    }

    /// The same for the expiry of only the offsets that `part` of a group has.
    static String describePart(Group part, CatalogueState all) {
        return "offsets of the consumer group '%s' have expired, and are deleted: %s%s"
                .formatted(VisibleText.brief(part.getName()), offsets(part, all), advice(part));
    }

    /// The same for the eviction of `group`.
    static String describeEviction(Group group, CatalogueState all) {
        return "the consumer group '%s' is evicted, %s"
                .formatted(VisibleText.brief(group.getName()), idle(group, all));
    }

    private static String idle(Group group, CatalogueState all) {
        return "without a member or a commit since %s; %s"
                .formatted(
                        OffsetsRetention.lastUse(group).truncatedTo(ChronoUnit.SECONDS),
                        group.getCommitsCount() == 0
                                ? "it had no offsets"
                                : "its offsets are deleted: " + offsets(group, all));
    }

    // So that an operator can commit them again.
    private static String offsets(Group group, CatalogueState all) {
        String offsets =
                all.getPartitionsMap().values().stream()
                        .filter(partition -> group.containsCommits(partition.getId()))
                        .sorted(Comparator.comparing(PartitionEntry::getName))
                        .limit(SHOWN_OFFSETS)
                        .map(partition -> {
                            Commit commit = group.getCommitsOrThrow(partition.getId());
                            return "%s at %s"
                                    .formatted(
                                            partition.getName(),
                                            History.of(partition).current(commit).getOffset());
                        })
                        .collect(Collectors.joining(", "));
        int more = group.getCommitsCount() - SHOWN_OFFSETS;
        return more > 0 ? "%s and %s more".formatted(offsets, more) : offsets;
    }

    private static String advice(Group group) {
        if (group.getCommitsCount() == 0) {
            return "";
        }
        return group.getCommitsMap().values().stream().anyMatch(one -> one.getRetentionMillis() > 0)
                ? "; remove the retention time from the client's commits to keep offsets longer"
                : "; raise the setting offsets-retention to keep offsets longer";
    }

    /// `change` with the time `millis` on all that it stores.
    public static Group dated(Group.Builder change, long millis) {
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
