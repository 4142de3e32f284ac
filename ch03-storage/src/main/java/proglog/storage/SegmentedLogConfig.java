package proglog.storage;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import proglog.Batch;
import proglog.Bytes;

/// The settings of a [SegmentedLog]. Immutable.
///
/// @param maxStoreBytes a segment is full when its store has at least this many bytes
/// @param maxIndexBytes a segment is full when its index has this size; at least one entry (12
///   bytes)
/// @param maxValueBytes the largest value that can be appended, at most 1 GiB
/// @param firstOffset the offset of the first record in a new log
/// @param sync when appends are synced to the disk
/// @param syncInterval how long an append may stay unsynced under [SyncPolicy#INTERVAL]
/// @param retainBytes the oldest segment is deleted if the others have at least so many bytes
/// @param retainAge a segment is deleted when its last record is older than this
public record SegmentedLogConfig(
        long maxStoreBytes,
        int maxIndexBytes,
        int maxValueBytes,
        long firstOffset,
        SyncPolicy sync,
        Duration syncInterval,
        long retainBytes,
        Duration retainAge) {

    private static final int MIB = 1024 * 1024;

    /// As `retainAge`: records are never deleted because of their age.
    public static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    /// Rejects settings outside their range.
    public SegmentedLogConfig {
        require(maxStoreBytes > 0, "maxStoreBytes", maxStoreBytes, "more than 0");
        require(
                maxIndexBytes >= Index.ENTRY_BYTES,
                "maxIndexBytes",
                maxIndexBytes,
                "at least 12, one entry");
        require(
                maxValueBytes >= 0 && maxValueBytes <= 1024 * MIB,
                "maxValueBytes",
                maxValueBytes,
                "from 0 to 1 GiB");
        require(firstOffset >= 0, "firstOffset", firstOffset, "0 or more");
        require(syncInterval.isPositive(), "syncInterval", syncInterval, "more than 0");
        require(retainBytes >= 0, "retainBytes", retainBytes, "0 or more");
        require(!retainAge.isNegative(), "retainAge", retainAge, "0 or more");
    }

    /// Rejects a batch that is too large, and returns the most frames that it can need.
    int requireFits(Batch batch) {
        long bytes = 0;
        for (Bytes value : batch.values()) {
            bytes += value.length();
            if (value.length() > maxValueBytes) {
                throw new IllegalArgumentException(
                        "a value of %s bytes is over the limit of %s bytes"
                                .formatted(value.length(), maxValueBytes));
            }
        }
        int frames = FrameEncoder.mostFrames(batch.size(), bytes);
        int limit = maxIndexBytes / Index.ENTRY_BYTES;
        if (frames > limit) {
            throw new IllegalArgumentException(
                    ("a batch of up to %s frames is over the limit of %s, the capacity of an"
                                    + " index of %s bytes")
                            .formatted(frames, limit, maxIndexBytes));
        }
        return frames;
    }

    /// 64 MiB segments, values up to 16 MiB, every append synced, nothing ever deleted.
    public static SegmentedLogConfig defaults() {
        return new SegmentedLogConfig(
                64 * MIB,
                10 * MIB,
                16 * MIB,
                0,
                SyncPolicy.EVERY_APPEND,
                Duration.ofMillis(100),
                Long.MAX_VALUE,
                FOREVER);
    }

    /// The same settings with segments of this size.
    public SegmentedLogConfig withSegments(long maxStoreBytes, int maxIndexBytes) {
        return new SegmentedLogConfig(
                maxStoreBytes,
                maxIndexBytes,
                maxValueBytes,
                firstOffset,
                sync,
                syncInterval,
                retainBytes,
                retainAge);
    }

    /// The same settings with this limit on a value.
    public SegmentedLogConfig withMaxValueBytes(int maxValueBytes) {
        return new SegmentedLogConfig(
                maxStoreBytes,
                maxIndexBytes,
                maxValueBytes,
                firstOffset,
                sync,
                syncInterval,
                retainBytes,
                retainAge);
    }

    /// The same settings with this first offset.
    public SegmentedLogConfig withFirstOffset(long firstOffset) {
        return new SegmentedLogConfig(
                maxStoreBytes,
                maxIndexBytes,
                maxValueBytes,
                firstOffset,
                sync,
                syncInterval,
                retainBytes,
                retainAge);
    }

    /// The same settings with this sync policy.
    public SegmentedLogConfig withSync(SyncPolicy sync) {
        return new SegmentedLogConfig(
                maxStoreBytes,
                maxIndexBytes,
                maxValueBytes,
                firstOffset,
                sync,
                syncInterval,
                retainBytes,
                retainAge);
    }

    /// The same settings, but synced at this interval.
    public SegmentedLogConfig withSyncInterval(Duration syncInterval) {
        return new SegmentedLogConfig(
                maxStoreBytes,
                maxIndexBytes,
                maxValueBytes,
                firstOffset,
                SyncPolicy.INTERVAL,
                syncInterval,
                retainBytes,
                retainAge);
    }

    /// The same settings with these limits on what is kept.
    public SegmentedLogConfig withRetention(long retainBytes, Duration retainAge) {
        return new SegmentedLogConfig(
                maxStoreBytes,
                maxIndexBytes,
                maxValueBytes,
                firstOffset,
                sync,
                syncInterval,
                retainBytes,
                retainAge);
    }

    private static void require(boolean holds, String name, Object found, String expected) {
        if (!holds) {
            throw new IllegalArgumentException(
                    "%s is %s, must be %s".formatted(name, found, expected));
        }
    }
}
