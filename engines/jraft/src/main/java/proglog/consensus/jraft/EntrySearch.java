package proglog.consensus.jraft;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import proglog.storage.SegmentInfo;

/// Binary search for the first entry whose header satisfies a monotonic predicate. For many
/// threads.
///
/// It remembers the first header of each segment, and so reads some twenty headers in one segment,
/// however large the log is.
final class EntrySearch {

    private static final int MAX_STARTS = 65_536;

    /// The first header of a segment. It counts only in the epoch in which it was read.
    private record Start(long epoch, EntryHeader header) {}

    private final LongFunction<EntryHeader> headers;
    private final Map<Long, Start> starts = new ConcurrentHashMap<>();

    /// @param headers reads the header of the entry at an index
    EntrySearch(LongFunction<EntryHeader> headers) {
        this.headers = headers;
    }

    /// The lowest index in `segments` whose header is `wanted`; `next`, one past the last, if there
    /// is none.
    long first(List<SegmentInfo> segments, long epoch, long next, Predicate<EntryHeader> wanted) {
        int low = 0;
        int high = segments.size() - 1;
        while (low < high) { // finds the last segment whose first entry is not wanted
            int middle = (low + high + 1) >>> 1;
            long base = segments.get(middle).offsets().first();
            if (base >= next || wanted.test(start(base, epoch))) {
                high = middle - 1;
            } else {
                low = middle;
            }
        }
        long from = segments.get(low).offsets().first();
        long to = Math.min(next, segments.get(low).offsets().next());
        while (from < to) {
            long middle = (from + to) >>> 1;
            if (wanted.test(headers.apply(middle))) {
                to = middle;
            } else {
                from = middle + 1;
            }
        }
        return from;
    }

    private EntryHeader start(long base, long epoch) {
        Start known = starts.get(base);
        if (known != null && known.epoch() == epoch) {
            return known.header();
        }
        EntryHeader read = headers.apply(base);
        if (starts.size() >= MAX_STARTS) { // most are of deleted segments
            starts.clear();
        }
        starts.put(base, new Start(epoch, read));
        return read;
    }
}
