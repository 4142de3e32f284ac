package proglog.consensus.jraft;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import proglog.OffsetRange;
import proglog.storage.AgeLimit;
import proglog.storage.RetentionClock;
import proglog.storage.SegmentInfo;
import proglog.storage.SegmentedLog;
import proglog.storage.StorageListener;

/// Deletes the oldest segments if the log is too large or they are too old, but no entry that Raft
/// may still need. For many threads; one at a time deletes.
///
/// It listens to the log, because there may be something to delete when a new segment begins.
final class Retention implements StorageListener {

    private final RaftLogSettings settings;
    private final StorageListener listener;
    private final ReentrantLock deleting = new ReentrantLock();
    private volatile boolean due = true; // written by any thread

    Retention(RaftLogSettings settings, StorageListener listener) {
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

    /// Deletes the old segments of `log`, if anything has changed since the last call. If another
    /// thread is deleting, leaves them to it.
    ///
    /// @param kept the entry at this index and all later ones stay
    /// @param headers reads the header of an entry
    /// @param clock tells the age of an entry
    void deleteOld(
            SegmentedLog log, long kept, LongFunction<EntryHeader> headers, RetentionClock clock) {
        if (!due || !deleting.tryLock()) {
            return;
        }
        try {
            due = false;
            delete(log, kept, headers, clock);
        } finally {
            deleting.unlock();
        }
    }

    private void delete(
            SegmentedLog log, long kept, LongFunction<EntryHeader> headers, RetentionClock clock) {
        List<SegmentInfo> segments = log.segments();
        long bytes = segments.stream().mapToLong(SegmentInfo::bytes).sum();
        for (SegmentInfo oldest : segments) {
            long next = oldest.offsets().next();
            if (next > kept
                    || !(bytes > settings.retainBytes()
                            || isOld(
                                    headers.apply(next - 1),
                                    clock,
                                    () -> log.writtenBy(next - 1)))) {
                return;
            }
            log.truncatePrefix(next);
            bytes -= oldest.bytes();
            listener.dropped(oldest);
        }
    }

    /// Whether the last segment of `log` should end, although it is not full.
    boolean isOverdue(SegmentedLog log, LongFunction<EntryHeader> headers, RetentionClock clock) {
        OffsetRange active = log.segments().getLast().offsets();
        if (!hasRecords(active, headers)) {
            return false;
        }
        // An entry without records has the time of an earlier one, or none: then the segment ends
        // too early, which does no harm.
        return clock.isOlder(
                time(headers.apply(active.first())),
                AgeLimit.mostOfOneSegment(settings.retainAge()),
                () -> log.writtenBy(active.first()));
    }

    /// Whether `log` has records that are too old.
    boolean hasOld(SegmentedLog log, LongFunction<EntryHeader> headers, RetentionClock clock) {
        for (SegmentInfo segment : log.segments()) {
            long last = segment.offsets().next() - 1;
            if (segment.offsets().isEmpty()
                    || !isOld(headers.apply(last), clock, () -> log.writtenBy(last))) {
                return false;
            }
            if (hasRecords(segment.offsets(), headers)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasRecords(OffsetRange entries, LongFunction<EntryHeader> headers) {
        return !entries.isEmpty()
                && headers.apply(entries.next() - 1).nextOffset()
                        > headers.apply(entries.first()).firstOffset();
    }

    /// Makes the next call of [#deleteOld] check all segments.
    void setDue() {
        due = true;
    }

    private boolean isOld(EntryHeader last, RetentionClock clock, Supplier<Instant> written) {
        return last.timeNanos() != 0 // otherwise there is no record yet
                && clock.isOlder(time(last), settings.retainAge(), written);
    }

    private static Instant time(EntryHeader header) {
        return Instant.ofEpochSecond(0, header.timeNanos());
    }
}
