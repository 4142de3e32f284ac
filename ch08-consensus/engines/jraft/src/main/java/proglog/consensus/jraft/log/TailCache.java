package proglog.consensus.jraft.log;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// A cache of the last entries of the log: Raft reads the last one before each message, and most
/// readers read the newest records.
///
/// One thread at a time changes it; many read.
public final class TailCache {

    private static final int CAPACITY = 1024; // a power of two
    private static final long MAX_BYTES = 4 * 1024 * 1024;
    private static final long FEW_BYTES = 256 * 1024;
    // Of all small caches in the process, of which there may be thousands.
    private static final long MAX_SHARED_BYTES = Runtime.getRuntime().maxMemory() / 16;
    private static final AtomicLong SHARED_BYTES = new AtomicLong();

    private final AtomicReferenceArray<Optional<RaftEntry>> slots =
            new AtomicReferenceArray<>(CAPACITY);
    private long first = 1; // index of the first cached entry; by the writer only, as below
    private long next = 1;
    private long bytes;
    private boolean isSmall;
    private volatile Optional<Oversized> oversized = Optional.empty(); // written by the writer

    private record Oversized(long index, EntryHeader header) {}

    TailCache() {
        for (int i = 0; i < CAPACITY; i++) {
            slots.set(i, Optional.empty());
        }
    }

    /// From now on it holds a fraction of a MiB, even if the last entry does not fit.
    public void shrink() {
        clear(next);
        isSmall = true;
    }

    /// Evicts all entries. Each heartbeat needs the term of the last one.
    void keepOnlyLastHeader() {
        Optional<Oversized> last = header(next - 1).map(header -> new Oversized(next - 1, header));
        clear(next);
        oversized = last;
    }

    /// The entry at `index`, if it is cached.
    Optional<RaftEntry> find(long index) {
        return slots.get(slot(index)).filter(entry -> entry.index() == index);
    }

    /// The header of the entry at `index`, if that was the last one too large to be cached.
    public Optional<EntryHeader> oversized(long index) {
        return oversized.filter(last -> last.index() == index).map(Oversized::header);
    }

    /// The header of the entry at `index`, if it is known.
    Optional<EntryHeader> header(long index) {
        return find(index).map(RaftEntry::header).or(() -> oversized(index));
    }

    /// Adds the next entry, and evicts the oldest ones if the cache is full.
    public void add(RaftEntry entry) {
        long most =
                isSmall
                        ? Math.min(FEW_BYTES, bytes + MAX_SHARED_BYTES - SHARED_BYTES.get())
                        : MAX_BYTES;
        if (isSmall && entry.value().length() > most) {
            clear(entry.index() + 1);
            oversized = Optional.of(new Oversized(entry.index(), entry.header()));
            return;
        }
        if (entry.index() != next) {
            clear(entry.index());
        }
        while (next > first
                && (next - first == CAPACITY || bytes + entry.value().length() > most)) {
            evict(first);
            first++;
        }
        slots.set(slot(next), Optional.of(entry));
        count(entry.value().length());
        next++;
    }

    /// Evicts all entries. The next one has `index`.
    void clear(long index) {
        oversized = Optional.empty();
        for (long i = first; i < next; i++) {
            evict(i);
        }
        first = index;
        next = index;
    }

    private void evict(long index) {
        count(
                -slots.getAndSet(slot(index), Optional.empty())
                        .map(entry -> entry.value().length())
                        .orElse(0));
    }

    private void count(int added) {
        bytes += added;
        if (isSmall) {
            SHARED_BYTES.addAndGet(added);
        }
    }

    private static int slot(long index) {
        return (int) (index & (CAPACITY - 1));
    }
}
