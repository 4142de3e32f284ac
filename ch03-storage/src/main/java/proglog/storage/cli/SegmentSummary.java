package proglog.storage.cli;

import java.time.Instant;
import java.util.Optional;
import proglog.OffsetRange;
import proglog.storage.SegmentFiles;
import proglog.storage.StoreHeader;

/// The result of verifying one segment. Immutable.
///
/// @param files of the segment
/// @param header of its store
/// @param offsets from its base to the end of its last complete batch
/// @param records the number of intact records
/// @param frames the number of intact frames, with sync markers
/// @param dataFrames the number of frames with records, which have an entry in the index
/// @param bytes the size of the store
/// @param firstTime when its first record was appended
/// @param lastTime when its last record was appended
/// @param indexEntries the number of correct index entries
/// @param sealed whether the index has a valid footer, so that another segment must follow
/// @param endKnown whether the end could be read, so that the first offset of the next segment is
///   known
record SegmentSummary(
        SegmentFiles files,
        StoreHeader header,
        OffsetRange offsets,
        long records,
        long frames,
        long dataFrames,
        long bytes,
        Optional<Instant> firstTime,
        Optional<Instant> lastTime,
        int indexEntries,
        boolean sealed,
        boolean endKnown) {}
