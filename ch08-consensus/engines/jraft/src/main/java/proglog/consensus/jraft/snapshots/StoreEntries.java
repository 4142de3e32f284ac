package proglog.consensus.jraft.snapshots;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import proglog.CorruptLogException;
import proglog.LogRecord;
import proglog.consensus.jraft.log.EntryHeader;
import proglog.consensus.jraft.log.StoreName;
import proglog.storage.StoreStream;

/// The entries of a store in a copy of a snapshot, as far as they are whole. Not thread-safe.
final class StoreEntries {

    private final StoreName name;
    private final StoreStream store;
    private long next; // the index after the last whole batch
    private long firstOffset = -1; // of the first record; -1 before the first entry
    private long nextOffset = -1;
    private Optional<CorruptLogException> damage = Optional.empty();

    private StoreEntries(StoreName name, StoreStream store) {
        this.name = name;
        this.store = store;
        this.next = store.nextOffset();
    }

    /// Reads the `size` bytes of `content`, but nothing after the batch of the entry at `last` or
    /// after corruption. Passes the header and the index of each entry to `reader`.
    static StoreEntries read(
            StoreName name,
            long size,
            InputStream content,
            long last,
            ObjLongConsumer<EntryHeader> reader)
            throws IOException {
        StoreStream store = StoreStream.open(content, size, Path.of(name.name()));
        if (store.nextOffset() != name.base()) {
            throw new CorruptLogException(
                    "%s: expected the entries from %s on, found those from %s on"
                            .formatted(name.name(), name.base(), store.nextOffset()));
        }
        StoreEntries entries = new StoreEntries(name, store);
        try {
            while (entries.next <= last && store.position() < size) {
                store.readBatch(entry -> reader.accept(entries.add(entry), entry.offset()));
                entries.next = store.nextOffset();
            }
        } catch (CorruptLogException found) {
            entries.damage = Optional.of(found);
        }
        return entries;
    }

    private EntryHeader add(LogRecord entry) {
        EntryHeader header = EntryHeader.decode(entry.offset(), entry.value());
        if (firstOffset < 0) {
            firstOffset = header.firstOffset();
        } else if (header.firstOffset() != nextOffset) {
            throw new CorruptLogException(
                    "entry %s: expected %s records before it, found %s"
                            .formatted(entry.offset(), nextOffset, header.firstOffset()));
        }
        nextOffset = header.nextOffset();
        return header;
    }

    /// Fails if there is corruption before the end of the entry at `index`.
    void requireWholeUpTo(long index) {
        if (next <= index && damage.isPresent()) {
            throw damage.get();
        }
    }

    /// Fails unless this store goes on where `before` ends.
    void requireAfter(StoreEntries before) {
        if (before.next != name.base()
                || before.nextOffset != firstOffset
                || !before.store.origin().equals(store.origin())) {
            throw new CorruptLogException(
                    "%s: expected the entries from %s on after it, found %s"
                            .formatted(before.name.name(), before.next, name.name()));
        }
    }

    /// The index after its whole entries.
    long next() {
        return next;
    }

    /// The number of records before its first entry.
    long firstOffset() {
        return firstOffset;
    }
}
