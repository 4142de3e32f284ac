package proglog.topics.catalogue;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.consensus.ConsensusConfig;
import proglog.storage.SegmentedLogConfig;
import proglog.topics.v1.PartitionEntry;

/// The settings that decide which records a partition keeps. Immutable.
///
/// @param retainBytes the size limit of retention, or [Long#MAX_VALUE] for no limit
/// @param tombstoneRetention how long a tombstone is kept after the first cleaning that saw it
/// @param tombstoneAge the same as the [AgeClock] has it, which only the deletion heeds
public record CleanupPolicy(
        boolean compacts,
        long retainBytes,
        Duration retainAge,
        Duration tombstoneRetention,
        Duration tombstoneAge,
        Duration minLag,
        Duration maxLag,
        double minDirtyRatio,
        Duration segmentAge,
        long segmentBytes) {

    /// A rewrite waits until one part in so many is due.
    public static final int SLACK = 10;

    private static final long MIN_SEGMENT_BYTES = 64 << 10;

    /// The policy of `partition` on a node whose segments have at most `segmentBytes`.
    public static CleanupPolicy of(PartitionEntry partition, long segmentBytes) {
        TopicSettings settings = new TopicSettings(partition);
        boolean compacts = settings.compacts();
        boolean deletes = settings.deletes();
        long chosenBytes = Math.max(MIN_SEGMENT_BYTES, settings.number("segment.bytes"));
        Duration tombstones = Duration.ofMillis(settings.number("delete.retention.ms"));
        return new CleanupPolicy(
                compacts,
                deletes && partition.getRetainBytes() != 0
                        ? partition.getRetainBytes()
                        : Long.MAX_VALUE,
                deletes && partition.getRetainMillis() != 0
                        ? Duration.ofMillis(partition.getRetainMillis())
                        : SegmentedLogConfig.FOREVER,
                tombstones,
                tombstones,
                Duration.ofMillis(settings.number("min.compaction.lag.ms")),
                Duration.ofMillis(settings.number("max.compaction.lag.ms")),
                Double.parseDouble(settings.text("min.cleanable.dirty.ratio")),
                Duration.ofMillis(settings.number("segment.ms")),
                compacts ? Math.min(segmentBytes, chosenBytes) : segmentBytes);
    }

    /// This policy with the age limits that `clock` puts in force at the time `millis`. Without a
    /// minimum lag, compaction removes a superseded record whatever its age.
    public CleanupPolicy by(AgeClock clock, long millis) {
        return new CleanupPolicy(
                compacts,
                retainBytes,
                clock.limit(retainAge, millis),
                tombstoneRetention,
                compacts ? clock.limit(tombstoneRetention, millis) : tombstoneRetention,
                minLag.isZero() ? minLag : clock.limit(minLag, millis),
                maxLag,
                minDirtyRatio,
                segmentAge,
                segmentBytes);
    }

    /// When time alone may next change the result of [#by].
    public Optional<Instant> nextChange(AgeClock clock, long millis) {
        return (compacts ? Stream.of(retainAge, tombstoneRetention, minLag) : Stream.of(retainAge))
                .flatMap(age -> clock.nextChange(age, millis).stream())
                .min(Comparator.naturalOrder());
    }

    /// Whether retention deletes records by size or age.
    public boolean isLimited() {
        return retainBytes < Long.MAX_VALUE || !retainAge.equals(SegmentedLogConfig.FOREVER);
    }

    /// Whether a cleaning is due. `dirtyBytes` is the size of the dirty records that are older than
    /// the minimum lag, and `age` is the age of the first dirty record.
    public boolean isDue(long cleanBytes, long dirtyBytes, Duration age) {
        boolean fillsASegment =
                dirtyBytes >= segmentBytes || age.minus(minLag).compareTo(segmentAge) >= 0;

        // Without slack, equal minimum and maximum lags would make the cleaner rewrite the
        // compacted part for every few records.
        boolean isOverdue =
                age.compareTo(maxLag) >= 0
                        && age.minus(minLag).compareTo(minLag.dividedBy(SLACK)) >= 0;
        return isOverdue
                || age.minus(minLag).compareTo(longestDirt()) >= 0
                || (fillsASegment && dirtyBytes >= minDirtyRatio * (cleanBytes + dirtyBytes));
    }

    /// How long records stay dirty at most, beyond the minimum lag. Another replica may already
    /// have cleaned a tombstone that is still dirty here. This replica must drop the key before the
    /// tombstone expires on the other replica.
    public Duration longestDirt() {
        return Collections.max(List.of(Duration.ofHours(1), tombstoneRetention.dividedBy(2)));
    }

    /// Returns `config` with this policy's retention and segment size.
    public ConsensusConfig applyTo(ConsensusConfig config) {
        return config.withFiles(segmentBytes, config.snapshotBytes())
                .withRetention(retainBytes, retainAge);
    }
}
