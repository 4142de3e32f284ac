package proglog.consensus.jraft.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongConsumer;
import proglog.Bytes;
import proglog.HighWaterMark;
import proglog.consensus.Measure;
import proglog.storage.SegmentedLog;

/// Makes the changes of a [RaftLog], one at a time, and publishes the log's new end. Readers need
/// no lock. Thread-safe.
public final class RaftLogWriter {

    private final RaftLog log;
    private final LogFiles files;
    private final Function<Bytes, Measure> measure;
    private final List<LongConsumer> listeners = new CopyOnWriteArrayList<>();
    private final HighWaterMark stored;
    private final ReentrantLock changing = new ReentrantLock(); // held during each change
    private final AtomicLong epoch = new AtomicLong();
    private volatile LogEnd end; // written under changing
    private volatile long floor = 1; // Raft needs all entries from here on; written under changing

    RaftLogWriter(RaftLog log, LogFiles files, Function<Bytes, Measure> measure, LogEnd end) {
        this.log = log;
        this.files = files;
        this.measure = measure;
        this.end = end;
        this.stored = new HighWaterMark(end.nextIndex());
    }

    void append(List<NewEntry> entries) {
        changing.lock();
        try {
            List<RaftEntry> batch = new ArrayList<>();
            LogEnd tail = end;
            long bytes = 0;
            for (NewEntry added : entries) {
                if (bytes + added.payload().remaining() > files.batchBytes() && !batch.isEmpty()) {
                    appendBatch(batch);
                    batch.clear();
                    bytes = 0;
                }
                batch.add(tail.next(added, measure));
                tail = LogEnd.after(batch.getLast());
                bytes += added.payload().remaining();
            }
            if (!batch.isEmpty()) {
                appendBatch(batch);
            }
        } finally {
            changing.unlock();
        }
    }

    private void appendBatch(List<RaftEntry> batch) {
        log.retry().append(files.log(), batch, log.retention());
        batch.forEach(log.tail()::add);
        moveTo(LogEnd.after(batch.getLast()));
        log.deleteOld();
    }

    private void moveTo(LogEnd next) {
        end = next;
        stored.moveTo(next.nextIndex());
        listeners.forEach(listener -> listener.accept(next.nextIndex()));
    }

    void releasePrefix(long index) {
        changing.lock();
        try {
            floor = Math.max(floor, index);
            log.expireBefore(index);
        } finally {
            changing.unlock();
        }
    }

    void truncateSuffix(long index) {
        changing.lock();
        try {
            if (index >= end.nextIndex()) {
                return;
            }
            long first = log.firstIndex();
            // Unless the log begins at 1, one entry stays: it has the number of earlier records.
            long lowest = first == 1 ? floor : Math.max(floor, first + 1);
            if (index < lowest) {
                throw new IllegalArgumentException(
                        "cannot truncate from entry %s on: entries below %s are committed"
                                .formatted(index, lowest));
            }
            SegmentedLog segments = files.log();
            log.retry().run(segments, () -> segments.truncateSuffix(index));
            afterChange();
        } finally {
            changing.unlock();
        }
    }

    /// Replaces all entries by those of the staged log, which begins at `firstOffset`.
    void installStaged(long firstOffset) throws IOException {
        changing.lock();
        try {
            log.front().replaceLog(files, firstOffset);
            afterChange();
            floor = end.nextIndex();
            log.retention().release(floor);
        } finally {
            changing.unlock();
        }
    }

    // The epoch changes after the end: a thread that reads the new epoch also reads the new end.
    private void afterChange() {
        LogEnd now = LogEnd.of(files.log());
        log.tail().clear(now.nextIndex());
        end = now;
        epoch.incrementAndGet();
        moveTo(now);
    }

    /// Frees the cached entries, unless the log is being changed.
    public void dropTail() {
        if (changing.tryLock()) {
            try {
                log.tail().keepOnlyLastHeader();
            } finally {
                changing.unlock();
            }
        }
    }

    LogEnd end() {
        return end;
    }

    long epoch() {
        return epoch.get();
    }

    HighWaterMark stored() {
        return stored;
    }

    void onStored(LongConsumer listener) {
        listeners.add(listener);
    }
}
