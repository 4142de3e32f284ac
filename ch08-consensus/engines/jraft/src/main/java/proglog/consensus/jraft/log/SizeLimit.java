package proglog.consensus.jraft.log;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.storage.SegmentInfo;
import proglog.storage.SegmentedLog;

/// Finds the entries that a log can lose, and still have as many bytes of records as its limit
/// says. Thread-safe.
///
/// As in Kafka, the limit counts batches of records. It counts neither what the log stores around a
/// batch, nor the entries without records. Only the numbers of entries and records are known
/// without reading a whole segment, so the count is an estimate that errs towards keeping more.
final class SizeLimit {

    /// The most that the log stores around a batch: the headers of a frame, a record, an entry and
    /// a command, and a producer's stamp.
    static final int FRAMING_BYTES = 160;

    /// Kafka's smallest batch, as which a smaller append counts.
    static final int MIN_BATCH_BYTES = 68;

    private final Map<SegmentInfo, Long> recordCounts = new ConcurrentHashMap<>();

    /// The bytes of `segment`, or of a part of one, that count towards the limit.
    long counted(SegmentInfo segment, LongFunction<EntryHeader> headers) {
        long records = recordCounts.computeIfAbsent(segment, _ -> records(segment, headers));
        long entries = segment.offsets().next() - segment.offsets().first();
        return records == 0
                ? 0
                : Math.max(
                        segment.bytes() - entries * FRAMING_BYTES,
                        Math.min(records, entries) * MIN_BATCH_BYTES);
    }

    /// The number of records in `segment`; that of its entries if corruption hides it.
    static long records(SegmentInfo segment, LongFunction<EntryHeader> headers) {
        OffsetRange entries = segment.offsets();
        try {
            return entries.isEmpty()
                    ? 0
                    : headers.apply(entries.next() - 1).nextOffset()
                            - headers.apply(entries.first()).firstOffset();
        } catch (CorruptLogException _) {
            return entries.next() - entries.first();
        }
    }

    /// The index after the entries that the limit does not need; 0 if there are none. It is the end
    /// of a sealed segment, or lies in one that [RaftLogSettings#isOversize].
    long endOfExcess(
            SegmentedLog log,
            List<SegmentInfo> segments,
            LongFunction<EntryHeader> headers,
            RaftLogSettings settings) {
        recordCounts.keySet().retainAll(Set.copyOf(segments));
        long stored = segments.stream().mapToLong(SegmentInfo::bytes).sum();
        if (stored <= settings.retainBytes()) {
            return 0;
        }
        long newer = segments.stream().mapToLong(one -> counted(one, headers)).sum();
        long end = 0;
        for (SegmentInfo oldest : segments.subList(0, segments.size() - 1)) {
            long own = counted(oldest, headers);
            newer -= own;
            stored -= oldest.bytes();
            long lacking = settings.retainBytes() - (own == 0 ? stored : newer);
            if (lacking > 0) {
                return settings.isOversize(oldest.bytes()) && (own == 0 || lacking < own)
                        ? startOfTail(log, oldest.offsets(), headers, lacking, own == 0)
                        : end;
            }
            end = oldest.offsets().next();
        }
        return end;
    }

    // The last of `entries` from which on there are `bytes`; the first if there is none.
    private long startOfTail(
            SegmentedLog log,
            OffsetRange entries,
            LongFunction<EntryHeader> headers,
            long bytes,
            boolean countsAll) {
        long tooShort =
                EntrySearch.lowest(
                        entries.first() + 1,
                        entries.next(),
                        index -> {
                            SegmentInfo tail = log.tail(index);
                            return (countsAll ? tail.bytes() : counted(tail, headers)) < bytes;
                        });
        return log.tail(tooShort - 1).offsets().first();
    }
}
