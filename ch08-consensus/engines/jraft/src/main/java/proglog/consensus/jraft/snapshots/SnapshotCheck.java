package proglog.consensus.jraft.snapshots;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.LocalSnapshotPbMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.consensus.jraft.log.EntryHeader;
import proglog.consensus.jraft.log.StoreName;
import proglog.storage.SealedStore;

/// Checks a copy of a snapshot while its files pass by, in any order. A copy that passes can be
/// installed or restored. Not thread-safe.
///
/// What follows the snapshot's entry in the last store does not count: see `SnapshotStore`. Indexes
/// are not checked, because a log rebuilds a corrupt one.
public final class SnapshotCheck {

    private static final int BUFFER_BYTES = 128 * 1024;
    private static final int MAX_LIST_BYTES = 16 * 1024 * 1024;

    private final ObjLongConsumer<EntryHeader> reader;
    private final Set<String> names = new HashSet<>();
    private final TreeMap<Long, StoreEntries> stores = new TreeMap<>(); // by their first index
    private Optional<SnapshotState> state = Optional.empty();
    private Optional<SnapshotMeta> meta = Optional.empty();
    private Optional<OffsetRange> compacted = Optional.empty();

    // The term and the next offset of each entry in the newest store so far: the state may follow.
    private long[] newest = {};

    /// A check that has seen no file yet.
    public SnapshotCheck() {
        this((_, _) -> {});
    }

    private SnapshotCheck(ObjLongConsumer<EntryHeader> reader) {
        this.reader = reader;
    }

    /// Checks the copy of a snapshot in `folder`. `reader` gets the header and the index of each
    /// entry, maybe also of those after the snapshot's.
    public static void of(Path folder, Set<String> names, ObjLongConsumer<EntryHeader> reader)
            throws IOException {
        SnapshotCheck check = new SnapshotCheck(reader);
        for (String name : names) {
            try (InputStream content = Files.newInputStream(folder.resolve(name))) {
                check.read(name, Files.size(folder.resolve(name)), content);
            }
        }
        var _ = check.finish();
    }

    /// Reads the file `name`: exactly `size` bytes of `content`. May fail like [#finish].
    public void read(String name, long size, InputStream content) throws IOException {
        if (size < 0 || !names.add(name)) {
            throw new CorruptLogException(name + ": expected one file, found none or two");
        }
        LimitedInputStream file = new LimitedInputStream(content, size);
        InputStream buffered = new BufferedInputStream(file, BUFFER_BYTES);
        if (name.equals(SnapshotState.FILE)) {
            state = Optional.of(SnapshotState.read(buffered, size, name));
        } else if (name.equals(Snapshot.JRAFT_SNAPSHOT_META_FILE)) {
            meta = Optional.of(meta(buffered.readNBytes(MAX_LIST_BYTES)));
        } else if (name.equals(SealedStore.NAME)) {
            compacted = Optional.of(SealedStore.verify(buffered, size, Path.of(name)));
        } else if (StoreName.isOne(name)) {
            readStore(new StoreName(name), size, buffered);
        } else if (name.endsWith(".store")) {
            throw new CorruptLogException(name + ": expected a name of 20 digits");
        }
        file.skipRest();
    }

    // JRaft writes the name of the message's type and the message, each after its length.
    public static SnapshotMeta meta(byte[] file) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(file);
            bytes.position(Integer.BYTES + bytes.getInt());
            int length = bytes.getInt();
            return LocalSnapshotPbMeta.parseFrom(bytes.limit(bytes.position() + length)).getMeta();
        } catch (InvalidProtocolBufferException
                | BufferUnderflowException
                | IllegalArgumentException e) {
            throw new CorruptLogException(
                    Snapshot.JRAFT_SNAPSHOT_META_FILE + ": expected a list of files, found none",
                    e);
        }
    }

    private void readStore(StoreName name, long size, InputStream content) throws IOException {
        long last = state.map(SnapshotState::index).orElse(Long.MAX_VALUE);
        LongStream.Builder seen = LongStream.builder();
        StoreEntries entries =
                StoreEntries.read(
                        name,
                        size,
                        content,
                        last,
                        (header, index) -> {
                            seen.add(header.term()).add(header.nextOffset());
                            reader.accept(header, index);
                        });
        stores.put(name.base(), entries);
        if (stores.lastKey() == name.base()) {
            newest = seen.build().toArray();
        }
        if (state.isPresent()) {
            entries.requireWholeUpTo(last);
        }
    }

    /// Returns the offsets of the snapshot's records, after its last file. Fails with
    /// [CorruptLogException] if anything is corrupt or missing.
    public OffsetRange finish() {
        SnapshotState wanted = state.orElseThrow(() -> missing(SnapshotState.FILE));
        SnapshotMeta listed = meta.orElseThrow(() -> missing(Snapshot.JRAFT_SNAPSHOT_META_FILE));
        if (listed.getLastIncludedIndex() != wanted.index()
                || listed.getLastIncludedTerm() != wanted.term()) {
            throw missing("the state up to entry " + listed.getLastIncludedIndex());
        }
        requireStoresOfIndexes();
        stores.forEach((base, entries) -> {
            entries.requireWholeUpTo(wanted.index());
            Optional.ofNullable(stores.lowerEntry(base))
                    .ifPresent(before -> entries.requireAfter(before.getValue()));
        });
        requireLastEntry(wanted);
        long first = stores.firstEntry().getValue().firstOffset();
        if (wanted.isCompacted()
                && compacted
                        .filter(part -> part.next() >= first && part.next() <= wanted.nextOffset())
                        .isEmpty()) {
            throw missing("a compacted part that reaches offset " + first);
        }
        return new OffsetRange(
                compacted.map(OffsetRange::first).orElse(first), wanted.nextOffset());
    }

    // An index says that its store exists, and a sealed one that another follows.
    private void requireStoresOfIndexes() {
        Set<String> indexes = new HashSet<>(names);
        indexes.removeIf(name -> !name.endsWith(".index"));
        StoreName.among(names).reversed().stream()
                .skip(1)
                .forEach(store -> indexes.remove(store.index()));
        if (!indexes.isEmpty()) {
            throw missing("a store at or after " + indexes.iterator().next());
        }
    }

    private void requireLastEntry(SnapshotState wanted) {
        long index = wanted.index();
        if (stores.isEmpty()
                || index < stores.lastKey()
                || index >= stores.lastEntry().getValue().next()) {
            throw missing("a last store with entry " + index);
        }
        int at = Math.toIntExact(2 * (index - stores.lastKey()));
        if (newest[at] != wanted.term() || newest[at + 1] != wanted.nextOffset()) {
            throw missing("entry %s of term %s".formatted(index, wanted.term()));
        }
    }

    private static CorruptLogException missing(String what) {
        return new CorruptLogException("expected " + what + " in the snapshot, found none");
    }
}
