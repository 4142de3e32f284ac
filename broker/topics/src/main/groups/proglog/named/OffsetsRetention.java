package proglog.named;

import java.time.Duration;
import java.time.Instant;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.Commit;
import proglog.named.v1.Group;

/// Decides when a group without members expires. Immutable.
///
/// @param time Kafka's `offsets.retention.minutes`
public record OffsetsRetention(Duration time) {

    /// A week, as in Kafka.
    public static final OffsetsRetention DEFAULT = new OffsetsRetention(Duration.ofDays(7));

    private static final Duration WITHOUT_OFFSETS = Duration.ofMinutes(10);

    /// Whether `group` has been idle for too long at the time `millis`, in the cluster `all`.
    public boolean hasExpired(Group group, CatalogueState all, long millis) {
        return hasExpired(group, AgeClock.of(all), millis);
    }

    boolean hasExpired(Group group, AgeClock clock, long millis) {
        long kept =
                group.getCommitsMap().values().stream()
                        .mapToLong(commit -> Math.max(time.toMillis(), commit.getRetentionMillis()))
                        .max()
                        .orElse(WITHOUT_OFFSETS.toMillis());
        return millis - lastUse(group).toEpochMilli()
                >= clock.limit(Duration.ofMillis(kept), millis).toMillis();
    }

    /// When `group` last had a member or a commit.
    public static Instant lastUse(Group group) {
        return Instant.ofEpochMilli(
                group.getCommitsMap().values().stream()
                        .mapToLong(Commit::getMillis)
                        .reduce(group.getGeneration().getMillis(), Math::max));
    }
}
