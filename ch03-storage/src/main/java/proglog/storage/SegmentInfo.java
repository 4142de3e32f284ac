package proglog.storage;

import proglog.OffsetRange;

/// The offsets and the size of a segment.
///
/// @param offsets the offsets of its records
/// @param bytes the size of its store
public record SegmentInfo(OffsetRange offsets, long bytes) {}
