package proglog.topics.transactions;

import java.util.List;
import java.util.Optional;
import proglog.OffsetRange;

/// What a reader of committed records may read from some offset on: every record below `end` that
/// is not `aborted`. The reader gets it before it reads those records. It then stays true, even if
/// the partition is trimmed or compacted meanwhile, as long as [PartitionTransactions#compactedEnd]
/// does not move back. Immutable.
///
/// @param end at most the last stable offset; at this offset the reader asks again
/// @param aborted in ascending order
public record Committed(long end, List<OffsetRange> aborted) {

    /// The same, but it ends at `limit` at the latest.
    public Committed upTo(long limit) {
        return new Committed(Math.min(end, limit), aborted);
    }

    /// The run of aborted records that has `offset`.
    public Optional<OffsetRange> abortedAt(long offset) {
        for (OffsetRange range : aborted) {
            if (offset < range.next()) {
                return range.contains(offset) ? Optional.of(range) : Optional.empty();
            }
        }
        return Optional.empty();
    }
}
