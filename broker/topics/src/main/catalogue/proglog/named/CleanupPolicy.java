package proglog.named;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import proglog.consensus.ConsensusConfig;
import proglog.named.v1.LogState;
import proglog.storage.SegmentedLogConfig;

/// The settings that decide which records a partition keeps. Immutable.
///
/// @param retainBytes the size limit of retention, or [Long#MAX_VALUE] for no limit
/// @param tombstoneRetention how long a tombstone is kept after the first cleaning that saw it
record CleanupPolicy(
        boolean compacts,
        long retainBytes,
        Duration retainAge,
        Duration tombstoneRetention,
        Duration minLag,
        Duration maxLag,
        double minDirtyRatio,
        Duration segmentAge,
        long segmentBytes) {

    /// A rewrite waits until one part in so many is due.
    static final int SLACK = 10;

    private static final long MIN_SEGMENT_BYTES = 64 << 10;

    /// The policy of `partition` on a node whose segments have at most `segmentBytes`.
    static CleanupPolicy of(LogState partition, long segmentBytes) {
        TopicSettings settings = new TopicSettings(partition);
        boolean compacts = settings.compacts();
        boolean deletes = settings.deletes();
        long chosenBytes = Math.max(MIN_SEGMENT_BYTES, settings.number("segment.bytes"));
        return new CleanupPolicy(
                compacts,
                deletes && partition.getRetainBytes() != 0
                        ? partition.getRetainBytes()
                        : Long.MAX_VALUE,
                deletes && partition.getRetainMillis() != 0
                        ? Duration.ofMillis(partition.getRetainMillis())
                        : SegmentedLogConfig.FOREVER,
                Duration.ofMillis(settings.number("delete.retention.ms")),
                Duration.ofMillis(settings.number("min.compaction.lag.ms")),
                Duration.ofMillis(settings.number("max.compaction.lag.ms")),
                Double.parseDouble(settings.text("min.cleanable.dirty.ratio")),
                Duration.ofMillis(settings.number("segment.ms")),
                compacts ? Math.min(segmentBytes, chosenBytes) : segmentBytes);
    }

    /// Whether retention deletes records by size or age.
    boolean isLimited() {
        return retainBytes < Long.MAX_VALUE || !retainAge.equals(SegmentedLogConfig.FOREVER);
    }

    /// Whether a cleaning is due. `dirtyBytes` is the size of the dirty records that are older than
    /// the minimum lag, and `age` is the age of the first dirty record.
    boolean isDue(long cleanBytes, long dirtyBytes, Duration age) {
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
    Duration longestDirt() {
        return Collections.max(List.of(Duration.ofHours(1), tombstoneRetention.dividedBy(2)));
    }

    /// Returns `config` with this policy's retention and segment size.
    ConsensusConfig applyTo(ConsensusConfig config) {
        return config.withFiles(segmentBytes, config.snapshotBytes())
                .withRetention(retainBytes, retainAge);
    }
}
