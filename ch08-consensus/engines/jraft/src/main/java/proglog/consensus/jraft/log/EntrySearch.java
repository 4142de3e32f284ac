package proglog.consensus.jraft.log;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import proglog.CorruptLogException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.storage.SegmentInfo;

/// Finds the entries of a [RaftLog] by offset, time or term, with a binary search. Thread-safe.
///
/// The search for an offset reads only headers, whose checksums are not verified: about twenty in
/// one segment, however large the log is. Each header says where the next one begins, so corruption
/// is noticed. In that case, and when it searches by time or term, the search reads whole entries
/// and skips corrupt ones. So a corrupt entry hides no other entry.
final class EntrySearch {

    private static final int MAX_STARTS = 65_536;
    private static final int NEWEST = 8;
    private static final int STOPS = 16;

    /// The first header of a segment. It is valid only in the epoch in which it was read.
    private record Start(long epoch, EntryHeader header) {}

    /// An entry at which a reader may continue. It is only a hint.
    private record Stop(long offset, long index) {}

    private final RaftLog log;
    private final Map<Long, Start> starts = new ConcurrentHashMap<>();
    private volatile List<Stop> stops = List.of(); // the latest first; a race may lose one

    EntrySearch(RaftLog log) {
        this.log = log;
    }

    /// The index of the entry that has the record at `offset`, or will have it. It may fail with
    /// [CorruptLogException] if that entry is corrupt.
    long indexOf(long offset) {
        return despiteRetention(() ->
                amongNewest(offset)
                        .or(() -> amongStops(offset))
                        .or(() -> byHeaders(offset))
                        .orElseGet(() -> byEntries(offset)));
    }

    /// Notes that a reader has stopped after it read the entry at `index` from the disk. Its next
    /// read will begin with that entry or the next one.
    void noteStop(long index, EntryHeader header) {
        Stream<Stop> latest =
                Stream.of(
                        new Stop(header.firstOffset(), index),
                        new Stop(header.nextOffset(), index + 1));
        stops = Stream.concat(latest, stops.stream()).limit(STOPS).toList();
    }

    // The log may have changed since, so the headers must confirm the stop.
    private Optional<Long> amongStops(long offset) {
        try {
            return stops.stream()
                    .filter(stop -> stop.offset() == offset)
                    .findFirst()
                    .map(Stop::index)
                    .filter(index -> index >= log.firstIndex() && index < log.nextIndex())
                    .filter(index -> has(index, offset));
        } catch (CorruptLogException _) {
            return Optional.empty();
        }
    }

    // A consumer that keeps up asks for one of the last entries, which are in memory.
    private Optional<Long> amongNewest(long offset) {
        long next = log.nextIndex();
        for (long index = next - 1; index >= Math.max(1, next - NEWEST); index--) {
            if (log.newest(index)
                    .map(RaftEntry::header)
                    .filter(header ->
                            header.firstOffset() <= offset && offset < header.nextOffset())
                    .isPresent()) {
                return Optional.of(index).filter(found -> found >= log.firstIndex());
            }
        }
        return Optional.empty();
    }

    private Optional<Long> byHeaders(long offset) {
        Predicate<EntryHeader> wanted = header -> header.nextOffset() > offset;
        long epoch = log.epoch();
        LogEnd end = log.end();
        if (offset >= end.nextOffset()) {
            return Optional.of(end.nextIndex());
        }
        try {
            OffsetRange segment = segment(wanted, epoch, end.nextIndex());
            long index = lowest(segment.first(), segment.next(), i -> wanted.test(log.header(i)));
            return Optional.of(index)
                    .filter(found -> found < end.nextIndex() && has(found, offset));
        } catch (CorruptLogException _) {
            return Optional.empty();
        }
    }

    // The last segment whose first entry is not wanted.
    private OffsetRange segment(Predicate<EntryHeader> wanted, long epoch, long next) {
        List<SegmentInfo> segments = log.segments();
        long after =
                lowest(
                        1,
                        segments.size(),
                        number -> {
                            long base = segments.get((int) number).offsets().first();
                            return base >= next || wanted.test(start(base, epoch));
                        });
        OffsetRange indexes = segments.get((int) after - 1).offsets();
        return new OffsetRange(indexes.first(), Math.clamp(next, indexes.first(), indexes.next()));
    }

    private EntryHeader start(long base, long epoch) {
        Start known = starts.get(base);
        if (known != null && known.epoch() == epoch) {
            return known.header();
        }
        EntryHeader read = log.header(base);
        if (starts.size() >= MAX_STARTS) { // most are of deleted segments
            starts.clear();
        }
        starts.put(base, new Start(epoch, read));
        return read;
    }

    // Whether the header at `index` has `offset`, and its neighbours agree with it.
    private boolean has(long index, long offset) {
        EntryHeader header = log.header(index);
        return header.firstOffset() <= offset
                && offset < header.nextOffset()
                && (index == log.firstIndex()
                        || log.header(index - 1).nextOffset() == header.firstOffset())
                && (index + 1 >= log.nextIndex()
                        || log.header(index + 1).firstOffset() == header.nextOffset());
    }

    private long byEntries(long offset) {
        long index = first(header -> header.nextOffset() > offset);
        Optional<RaftEntry> sound = soundFrom(index);
        if (sound.isPresent() && sound.get().header().firstOffset() <= offset) {
            return sound.get().index();
        }
        if (index >= log.nextIndex()) { // the log was truncated meanwhile
            return index;
        }
        long first = log.entry(index).header().firstOffset(); // fails if it is the corrupt one
        throw new OffsetOutOfRangeException(offset, new OffsetRange(first, log.nextOffset()));
    }

    /// The lowest index whose header is `wanted`, or the log's next index if there is none.
    /// `wanted` must be monotonic. Corrupt entries directly before the first match count as
    /// matches.
    long first(Predicate<EntryHeader> wanted) {
        LongPredicate isWanted =
                index -> soundFrom(index).map(RaftEntry::header).map(wanted::test).orElse(true);
        return despiteRetention(() -> lowest(log.firstIndex(), log.nextIndex(), isWanted));
    }

    /// The end of the entries of `term`, if the log has any that are not corrupt.
    Optional<LogEnd> endOf(long term) {
        long last = first(header -> header.term() > term) - 1;
        return last < log.firstIndex()
                ? Optional.empty()
                : sound(last).map(LogEnd::after).filter(end -> end.term() == term);
    }

    /// The number of records before the entry at `index`, even if that entry is corrupt. If no
    /// other entry confirms the number, the corrupt records count as deleted.
    long firstOffset(long index) {
        log.requireHeld(index);
        Optional<RaftEntry> sound = soundFrom(index);
        long after = sound.map(entry -> entry.header().firstOffset()).orElseGet(log::nextOffset);
        if (sound.isPresent() && sound.get().index() == index) {
            return after;
        }
        if (index == LogEnd.START.nextIndex()) {
            return LogEnd.START.nextOffset();
        }
        return (index > log.firstIndex() ? sound(index - 1) : Optional.<RaftEntry>empty())
                .map(before -> before.header().nextOffset())
                .or(() -> firstOffsetIfItEndsAt(after, index))
                .orElse(after);
    }

    private Optional<Long> firstOffsetIfItEndsAt(long nextOffset, long index) {
        try {
            return Optional.of(log.header(index))
                    .filter(header -> header.nextOffset() == nextOffset)
                    .map(EntryHeader::firstOffset);
        } catch (CorruptLogException _) {
            return Optional.empty();
        }
    }

    // The first entry from `index` on that is not corrupt.
    private Optional<RaftEntry> soundFrom(long index) {
        Optional<RaftEntry> found = Optional.empty();
        for (long next = index; found.isEmpty() && next < log.nextIndex(); next++) {
            found = sound(next);
        }
        return found;
    }

    private Optional<RaftEntry> sound(long index) {
        try {
            return Optional.of(log.entry(index));
        } catch (CorruptLogException _) {
            return Optional.empty();
        }
    }

    // The lowest number from `from` on that is wanted; `to` if none below it is.
    static long lowest(long from, long to, LongPredicate wanted) {
        long low = from;
        long high = to;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (wanted.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    // Searches again if retention has deleted a segment meanwhile.
    private long despiteRetention(LongSupplier search) {
        while (true) {
            long first = log.firstIndex();
            try {
                return search.getAsLong();
            } catch (OffsetOutOfRangeException e) {
                if (log.firstIndex() == first) {
                    throw e;
                }
            }
        }
    }
}
