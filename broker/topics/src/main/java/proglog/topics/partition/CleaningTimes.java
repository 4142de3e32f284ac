package proglog.topics.partition;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.topics.catalogue.CleanupPolicy;

/// Finds the next moment at which time alone may give a [Cleaner] work. It may be too early, but
/// never too late. Immutable.
record CleaningTimes(CleanupPolicy policy, Instant now) {

    // Beyond this, no sum of settings is needed, and none overflows.
    private static final Duration FAR = Duration.ofDays(365);
    // For work that is due already, but waits for a trim or for a clock that is not trusted yet.
    private static final Duration RETRY = Duration.ofSeconds(10);

    /// @param dirtyAge the age of the first dirty record, if there is one
    /// @param quiet for how long nothing had been appended when the cleaner's step began
    Optional<Instant> next(
            Optional<Duration> dirtyAge, Duration quiet, Optional<CompactedPart> part) {
        return Stream.of(
                        dirtyAge.map(age -> ofDirt(age, quiet)),
                        part.flatMap(this::ofTombstones),
                        part.flatMap(this::ofRetention))
                .flatMap(Optional::stream)
                .map(left -> now.plus(left.isPositive() ? near(left) : RETRY))
                .min(Comparator.naturalOrder());
    }

    // With a minimum lag, more and more records become old enough, until all are.
    private Duration ofDirt(Duration age, Duration quiet) {
        Duration lag = near(policy.minLag());
        Duration slack = lag.dividedBy(CleanupPolicy.SLACK);
        boolean isRipening = age.compareTo(lag) >= 0 && quiet.compareTo(lag.plus(slack)) <= 0;
        return Stream.of(
                        lag,
                        isRipening ? age.plus(slack) : lag.plus(slack),
                        lag.plus(near(policy.segmentAge())),
                        lag.plus(near(policy.longestDirt())),
                        near(policy.maxLag()))
                .map(limit -> limit.minus(age))
                .filter(Duration::isPositive)
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private Optional<Duration> ofTombstones(CompactedPart part) {
        return policy.compacts() && part.tombstoneMillis() != Long.MAX_VALUE
                ? Optional.of(
                        left(Instant.ofEpochMilli(part.tombstoneMillis()), policy.tombstoneAge()))
                : Optional.empty();
    }

    private Optional<Duration> ofRetention(CompactedPart part) {
        return part.count() > 0 && policy.retainAge().compareTo(FAR) < 0
                ? Optional.of(left(part.index().getFirst().time(), policy.retainAge()))
                : Optional.empty();
    }

    private Duration left(Instant since, Duration limit) {
        Duration near = near(limit);
        return near.equals(FAR)
                ? FAR
                : Duration.between(now, since.plus(near).plus(near.dividedBy(CleanupPolicy.SLACK)));
    }

    private static Duration near(Duration time) {
        return time.compareTo(FAR) < 0 ? time : FAR;
    }
}
