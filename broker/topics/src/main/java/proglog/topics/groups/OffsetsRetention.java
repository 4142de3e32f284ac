package proglog.topics.groups;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Group;

/// Decides which committed offsets have expired. Immutable.
///
/// An offset expires only if the operator or the committing client has set a retention, and then as
/// in Kafka: the client's time counts from the commit, and replaces the operator's. The operator's
/// time counts from the commit too, but in a group without members from the last member's leaving
/// at the earliest.
///
/// @param time Kafka's `offsets.retention.minutes`; zero if it is not set
public record OffsetsRetention(Duration time) {

    /// No age deletes an offset.
    public static final OffsetsRetention DEFAULT = new OffsetsRetention(Duration.ZERO);

    private static final Duration WITHOUT_OFFSETS = Duration.ofMinutes(10);

    /// Whether nothing of `group` is worth keeping at the time `millis`, in the cluster `all`,
    /// unless the group has members.
    public boolean hasExpired(Group group, CatalogueState all, long millis) {
        AgeClock clock = AgeClock.of(all);
        return group.getCommitsCount() == 0
                ? isOlder(lastUse(group).toEpochMilli(), WITHOUT_OFFSETS, clock, millis)
                : expired(group, false, clock, millis).size() == group.getCommitsCount();
    }

    /// The ids of the partitions in which the offsets of `group` have expired, unless a member
    /// subscribes to them.
    public Set<Long> expired(Group group, boolean hasMembers, CatalogueState all, long millis) {
        return expired(group, hasMembers, AgeClock.of(all), millis);
    }

    public Set<Long> expired(Group group, boolean hasMembers, AgeClock clock, long millis) {
        long emptied = hasMembers ? 0 : group.getGeneration().getMillis();
        return group.getCommitsMap().keySet().stream()
                .filter(id -> hasExpired(group.getCommitsOrThrow(id), emptied, clock, millis))
                .collect(Collectors.toSet());
    }

    private boolean hasExpired(Commit commit, long emptied, AgeClock clock, long millis) {
        boolean isAsked = commit.getRetentionMillis() > 0;
        Duration kept = isAsked ? Duration.ofMillis(commit.getRetentionMillis()) : time;
        long since = Math.max(commit.getMillis(), isAsked ? 0 : emptied);
        // What an earlier version has stored has the time 0, and so no known age.
        return !kept.isZero() && since > 0 && isOlder(since, kept, clock, millis);
    }

    private static boolean isOlder(long since, Duration age, AgeClock clock, long millis) {
        return millis - since >= clock.limit(age, millis).toMillis();
    }

    /// When `group` last had a member or a commit.
    public static Instant lastUse(Group group) {
        return Instant.ofEpochMilli(
                group.getCommitsMap().values().stream()
                        .mapToLong(Commit::getMillis)
                        .reduce(group.getGeneration().getMillis(), Math::max));
    }
}
