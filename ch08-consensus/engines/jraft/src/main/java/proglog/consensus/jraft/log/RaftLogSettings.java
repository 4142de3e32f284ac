package proglog.consensus.jraft.log;

import java.time.Duration;
import proglog.consensus.ConsensusConfig;
import proglog.storage.SegmentedLogConfig;

/// The segment size and the retention of a [RaftLog]. Immutable.
///
/// @param segmentBytes the greatest size of its files
/// @param retainBytes the newest records of this size stay: see [SizeLimit]
/// @param retainAge files are deleted when their last record is older than this
public record RaftLogSettings(long segmentBytes, long retainBytes, Duration retainAge) {

    /// Retention deletes whole segments, so a log has so many at least, unless it is small.
    private static final int SEGMENTS = 8;

    private static final long MIN_SEGMENT_BYTES = 64 * 1024;
    private static final long MIB = 1024 * 1024;
    private static final long MAX_BATCH_BYTES = 32 * MIB;

    public static RaftLogSettings of(ConsensusConfig config) {
        long part = Math.max(MIN_SEGMENT_BYTES, config.retainBytes() / SEGMENTS);
        return new RaftLogSettings(
                Math.min(config.segmentBytes(), part), config.retainBytes(), config.retainAge());
    }

    /// Whether retention deletes anything at all.
    boolean forgets() {
        return retainBytes < Long.MAX_VALUE || retainAge.compareTo(SegmentedLogConfig.FOREVER) < 0;
    }

    /// The size of the next segment of a log of `logBytes`. Segments grow with the log, so that a
    /// limit that is set later finds old segments to delete, which needs no room on the disk.
    long segmentBytes(long logBytes) {
        return Math.min(segmentBytes, Math.max(MIB, logBytes / SEGMENTS));
    }

    /// How many bytes of entries are written at once to a log of `logBytes`. They get into one
    /// segment, however full.
    long batchBytes(long logBytes) {
        return Math.clamp(Math.min(retainBytes, logBytes) / SEGMENTS, MIB, MAX_BATCH_BYTES);
    }

    /// By how many bytes the log grows between two snapshots, which is `most` at most.
    ///
    /// A snapshot releases the entries before the one before it. With frequent ones, retention
    /// seldom has to wait for Raft.
    public long snapshotBytes(long most) {
        return Math.min(most, Math.max(segmentBytes, retainBytes / 4));
    }

    /// Whether a segment of `bytes` exceeds the limit all by itself, as one of other settings may.
    public boolean isOversize(long bytes) {
        return bytes - MIB > retainBytes;
    }
}
