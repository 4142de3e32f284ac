package proglog.consensus.jraft.log;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.storage.AgeLimit;
import proglog.storage.RetentionClock;
import proglog.storage.SegmentInfo;
import proglog.storage.SegmentedLog;
import proglog.storage.SegmentedLogConfig;
import proglog.storage.StorageListener;

/// Deletes the oldest segments if the log is too large, or if they are too old, compacted or
/// trimmed, but no entry that Raft may still need. Thread-safe; one thread at a time deletes.
///
/// The newest records that fit the [SizeLimit] stay. If a segment of earlier settings has both
/// those and many older records, a copy of its end replaces it.
///
/// A log whose owner trims it ([#awaitTrims]) only reports the expired records, and deletes them
/// when they are trimmed. On a full disk it does not wait, because the trim may find no room.
///
/// It listens to the log, because there may be something to delete when a new segment begins. It
/// needs no lock that an append holds while it waits for room on the disk.
public final class Retention implements StorageListener {

    private static final Logger logger = LoggerFactory.getLogger(Retention.class);

    private final StorageListener listener;
    private final RecentReads reads = new RecentReads();
    private final SizeLimit size = new SizeLimit();
    private final LogFront front;
    private final ReentrantLock deleting;
    private final AtomicLong released = new AtomicLong(1); // Raft needs the entries from here on
    private volatile RaftLogSettings settings; // written by change
    private volatile boolean due = true; // written by any thread
    private volatile Backlog backlog = Backlog.NONE; // written under deleting
    private volatile long expiredOffset; // written under deleting
    private volatile boolean awaitsTrims; // written by awaitTrims
    private volatile boolean isDiskShort; // written by setDiskShort
    private volatile Optional<Cut> cut = Optional.empty(); // written under deleting

    /// The `tail` of the first segment of `log` is all that must stay of that segment.
    private record Cut(SegmentedLog log, SegmentInfo tail) {}

    /// What retention would delete, if Raft did not need it.
    ///
    /// @param index a snapshot up to this entry allows it; 0 if there is nothing to delete
    public record Backlog(long index) {

        static final Backlog NONE = new Backlog(0);

        public boolean exists() {
            return index != 0;
        }
    }

    Retention(RaftLogSettings settings, StorageListener listener, LogFront front) {
        this.front = front;
        this.deleting = front.lock();
        this.settings = settings;
        this.listener = listener;
    }

    @Override
    public void synced(long bytes, long nanos) {
        listener.synced(bytes, nanos);
    }

    @Override
    public void rolled(SegmentInfo full) {
        due = true;
        listener.rolled(full);
    }

    @Override
    public void dropped(SegmentInfo oldest) {
        listener.dropped(oldest);
    }

    /// Notes that Raft needs no entry below `index`, and makes the next call of [#deleteOld] check
    /// all segments.
    void release(long index) {
        released.accumulateAndGet(index, Math::max);
        due = true;
    }

    LogFront front() {
        return front;
    }

    /// Whether there is any reason to delete segments.
    public boolean isLimited() {
        return settings.forgets() || front.end() > 0;
    }

    public RaftLogSettings settings() {
        return settings;
    }

    /// Replaces the limits, from the next call of [#deleteOld] on.
    void change(RaftLogSettings changed) {
        settings = changed;
        due = true;
    }

    public void awaitTrims(boolean awaits) {
        awaitsTrims = awaits;
    }

    public void setDiskShort(boolean isShort) {
        isDiskShort = isShort;
    }

    /// Whether expired records stay until they are trimmed.
    public boolean defersToTrims() {
        return awaitsTrims && !isDiskShort;
    }

    /// The offset below which the last call of [#deleteOld] found all records expired, or 0.
    public long expiredOffset() {
        return isLimited() ? expiredOffset : 0;
    }

    /// The bytes of `segment` that count towards the size limit.
    public long counted(SegmentInfo segment, LongFunction<EntryHeader> headers) {
        return size.counted(segment, headers);
    }

    /// The entries that JRaft is reading.
    public RecentReads reads() {
        return reads;
    }

    /// What the last call of [#deleteOld] had to leave.
    public Backlog backlog() {
        return backlog;
    }

    /// Deletes the old segments of `log`, if anything has changed since the last call. If another
    /// thread is deleting, leaves them to it. A failure fails no append: the next call tries again.
    ///
    /// @param headers reads the header of an entry
    /// @param clock tells the age of an entry
    void deleteOld(SegmentedLog log, LongFunction<EntryHeader> headers, RetentionClock clock) {
        if (!due || !(isLimited() || backlog.exists()) || !deleting.tryLock()) {
            return;
        }
        try {
            due = false;
            delete(log, headers, clock);
        } catch (CommitLogException failure) {
            logger.warn("old records cannot be deleted, retrying: {}", failure.getMessage());
        } finally {
            deleting.unlock();
        }
    }

    private void delete(SegmentedLog log, LongFunction<EntryHeader> headers, RetentionClock clock) {
        List<SegmentInfo> segments = log.segments();
        cut = Optional.empty();
        long end =
                Math.max(
                        endOfExpired(log, segments, headers, clock),
                        endOfUnneeded(log, segments, headers));
        // One entry stays: it has the number of earlier records.
        long kept = Math.min(released.get(), segments.getLast().offsets().next()) - 1;
        long waiting = 0;
        for (SegmentInfo oldest : segments) {
            long next = oldest.offsets().next();
            // A snapshot can cover the active segment only after another entry.
            if ((next > end && !isWorthCutting(log, oldest, end))
                    || (waiting != 0 && oldest.equals(segments.getLast()))) {
                break;
            } else if (waiting != 0 || next > Math.min(kept, reads.lowest())) {
                waiting = next;
            } else if (next > end) {
                cut = Optional.of(new Cut(log, log.tail(end)));
            } else {
                deleteCompactedBefore(log, next);
                log.truncatePrefix(next);
                listener.dropped(oldest);
            }
        }
        backlog = new Backlog(waiting);
    }

    private void deleteCompactedBefore(SegmentedLog log, long index) {
        if (front.compacted().isPresent()) {
            front.deleteIfBefore(verifiedEnd(log, index));
        }
    }

    // Each copy frees a quarter of its segment at least, so that few copies follow each other.
    private boolean isWorthCutting(SegmentedLog log, SegmentInfo segment, long index) {
        return index > segment.offsets().first()
                && settings.isOversize(segment.bytes())
                && log.tail(index).bytes() <= segment.bytes() / 4 * 3;
    }

    /// Cuts the first segment if the last call of [#deleteOld] found that due, and the copy `fits`
    /// on the disk. It takes a while, so no thread that appends calls it.
    public void cut(LongPredicate fits) {
        deleting.lock();
        try {
            Optional<Cut> wanted = cut;
            cut = Optional.empty();
            if (wanted.isPresent() && wanted.get().log().isWritable()) { // else it was replaced
                cut(wanted.get().log(), wanted.get().tail(), fits);
            }
        } finally {
            deleting.unlock();
        }
    }

    private void cut(SegmentedLog log, SegmentInfo tail, LongPredicate fits) {
        if (!fits.test(tail.bytes())) {
            throw new LogUnavailableException(
                    ("they share a segment with %s bytes of records that stay, and the disk has no"
                                    + " room to copy those: lower the limit further, or free space")
                            .formatted(tail.bytes()));
        }
        deleteCompactedBefore(log, tail.offsets().first());
        log.cutFirstSegment(tail.offsets().first());
    }

    /// The index after the entries that are beyond a limit and may be deleted now; 0 if there are
    /// none.
    private long endOfExpired(
            SegmentedLog log,
            List<SegmentInfo> segments,
            LongFunction<EntryHeader> headers,
            RetentionClock clock) {
        long end =
                Math.max(
                        size.endOfExcess(log, segments, headers, settings),
                        endOfOld(log, segments, headers, clock));
        if (!awaitsTrims || end <= segments.getFirst().offsets().first()) {
            expiredOffset = 0;
            return end;
        }
        long offset = headerEnd(headers, end);
        // Below the end of the compacted part, the segments do not show how much is left.
        boolean hasRecords = offset > front.end();
        if (!hasRecords || offset != expiredOffset) {
            expiredOffset = hasRecords ? verifiedEnd(log, end) : 0;
        }
        return hasRecords && defersToTrims() ? 0 : end;
    }

    /// The index after the entries that are compacted or trimmed; 0 if there are none. It is the
    /// end of a sealed segment, or lies in one that [RaftLogSettings#isOversize].
    private long endOfUnneeded(
            SegmentedLog log, List<SegmentInfo> segments, LongFunction<EntryHeader> headers) {
        long offset = front.end();
        long end = 0;
        for (int i = 0; offset > 0 && i < segments.size() - 1; i++) {
            OffsetRange entries = segments.get(i).offsets();
            if (headerEnd(headers, entries.next()) > offset) {
                if (settings.isOversize(segments.get(i).bytes())) {
                    long needed =
                            EntrySearch.lowest(
                                    entries.first(),
                                    entries.next(),
                                    index -> headers.apply(index).nextOffset() > offset);
                    end = needed > entries.first() ? needed : end;
                }
                break;
            }
            end = entries.next();
        }
        return end != 0 && verifiedEnd(log, end) <= offset ? end : 0;
    }

    // The number of records before the entry at `index`. A corrupt entry stops no deletion.
    private static long headerEnd(LongFunction<EntryHeader> headers, long index) {
        try {
            return headers.apply(index - 1).nextOffset();
        } catch (CorruptLogException _) {
            return headers.apply(index).firstOffset();
        }
    }

    // The checksum of a header alone is not verified.
    private static long verifiedEnd(SegmentedLog log, long index) {
        return headerEnd(one -> EntryHeader.decode(one, log.read(one).value()), index);
    }

    /// The index after the segments that are too old; 0 if there are none.
    private long endOfOld(
            SegmentedLog log,
            List<SegmentInfo> segments,
            LongFunction<EntryHeader> headers,
            RetentionClock clock) {
        long end = 0;
        if (settings.retainAge().compareTo(SegmentedLogConfig.FOREVER) >= 0) {
            return end;
        }
        for (SegmentInfo segment : segments) {
            long last = segment.offsets().next() - 1;
            if (segment.equals(segments.getLast()) && SizeLimit.records(segment, headers) == 0) {
                break;
            }
            EntryHeader header = headers.apply(last);
            if (header.timeNanos() == 0) {
                continue; // it precedes the first record, and goes with it
            }
            if (!clock.isOlder(time(header), settings.retainAge(), () -> log.writtenBy(last))) {
                break;
            }
            end = last + 1;
        }
        return end;
    }

    /// Whether the last segment of `log` should end, although no entry follows.
    boolean isOverdue(SegmentedLog log, LongFunction<EntryHeader> headers, RetentionClock clock) {
        SegmentInfo last = log.segments().getLast();
        OffsetRange active = last.offsets();
        if (front.end() > 0
                && SizeLimit.records(last, headers) > 0
                && (front.trimmed() > headers.apply(active.first()).firstOffset()
                        || front.end() >= headers.apply(active.next() - 1).nextOffset())) {
            return true;
        }
        // An entry without records has the time of an earlier one, or none: then the segment ends
        // too early, which does no harm.
        return settings.isOversize(last.bytes())
                || (SizeLimit.records(last, headers) > 0
                        && clock.isOlder(
                                time(headers.apply(active.first())),
                                AgeLimit.mostOfOneSegment(settings.retainAge()),
                                () -> log.writtenBy(active.first())));
    }

    /// When [#isOverdue] becomes true for `segments`, or the oldest records expire.
    public Optional<Instant> nextExpiry(
            List<SegmentInfo> segments, LongFunction<EntryHeader> headers) {
        Duration age = settings.retainAge();
        if (age.compareTo(SegmentedLogConfig.FOREVER) >= 0) {
            return Optional.empty();
        }
        Optional<Instant> roll =
                Optional.of(segments.getLast())
                        .filter(active -> SizeLimit.records(active, headers) > 0)
                        .map(active -> time(headers.apply(active.offsets().first())))
                        .map(first -> first.plus(AgeLimit.mostOfOneSegment(age)));
        Optional<Instant> deletion =
                segments.stream()
                        .filter(segment -> SizeLimit.records(segment, headers) > 0)
                        .findFirst()
                        .map(oldest -> time(headers.apply(oldest.offsets().next() - 1)).plus(age));
        return Stream.concat(roll.stream(), deletion.stream()).min(Comparator.naturalOrder());
    }

    private static Instant time(EntryHeader header) {
        return Instant.ofEpochSecond(0, header.timeNanos());
    }
}
