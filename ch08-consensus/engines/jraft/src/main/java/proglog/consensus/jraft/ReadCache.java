package proglog.consensus.jraft;

import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import proglog.consensus.jraft.log.RaftEntry;
import proglog.consensus.jraft.log.RaftLog;

/// A cache of recently read entries, held by weak references. Thread-safe.
///
/// JRaft reads an entry to send it to a follower that lags, and reads it again for its term: before
/// it sends the next entries, and for each heartbeat.
final class ReadCache {

    private static final int CAPACITY = 32; // more than are sent at once; a power of two

    private final RaftLog log;
    private final AtomicReferenceArray<Optional<Read>> slots = new AtomicReferenceArray<>(CAPACITY);

    /// @param epoch the log's epoch at the read: a truncated entry is not found any more
    private record Read(long index, long epoch, WeakReference<RaftEntry> entry) {}

    ReadCache(RaftLog log) {
        this.log = log;
        for (int i = 0; i < CAPACITY; i++) {
            slots.set(i, Optional.empty());
        }
    }

    /// The entry at `index`, as [RaftLog#entry].
    RaftEntry entry(long index) {
        long epoch = log.epoch();
        log.requireHeld(index);
        return log.newest(index).or(() -> find(index, epoch)).orElseGet(() -> read(index, epoch));
    }

    private Optional<RaftEntry> find(long index, long epoch) {
        return slots.get(slot(index))
                .filter(read -> read.index() == index && read.epoch() == epoch)
                .map(read -> read.entry().get());
    }

    private RaftEntry read(long index, long epoch) {
        RaftEntry entry = log.entry(index);
        slots.set(slot(index), Optional.of(new Read(index, epoch, new WeakReference<>(entry))));
        return entry;
    }

    private static int slot(long index) {
        return (int) (index & (CAPACITY - 1));
    }
}
