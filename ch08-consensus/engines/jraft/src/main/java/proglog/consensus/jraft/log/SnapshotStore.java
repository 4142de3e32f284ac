package proglog.consensus.jraft.log;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import proglog.storage.DurableFiles;
import proglog.storage.StoreStream;

/// A store in a snapshot, which needs it only up to the snapshot's entry. Immutable.
///
/// The last store is a link to a file that the log goes on writing, in place of zeros. A copy that
/// is read in pieces may have those zeros, and frames after them, which looks like corruption. What
/// was synced before the snapshot does not change. So a copy ends with the batch of that entry.
///
/// @param index the last entry of the snapshot
public record SnapshotStore(Path file, long index) {

    private static final int BUFFER_BYTES = 128 * 1024;

    /// Cuts the last of the stores among `names` in `folder` after the entry at `index`. The files
    /// must be copies that no log writes to.
    public static void cutLast(Path folder, Collection<String> names, long index)
            throws IOException {
        List<StoreName> stores = StoreName.among(names);
        if (!stores.isEmpty()) {
            new SnapshotStore(folder.resolve(stores.getLast().name()), index).cut();
        }
    }

    /// How many of its bytes the snapshot needs. Reads them, and fails with
    /// [proglog.CorruptLogException] if they are corrupt.
    public long neededBytes() throws IOException {
        long size = Files.size(file);
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
            StoreStream store = StoreStream.open(in, size, file);
            while (store.nextOffset() <= index && store.position() < size) {
                store.readBatch(_ -> {});
            }
            return store.position();
        }
    }

    private void cut() throws IOException {
        long needed = neededBytes();
        if (needed < Files.size(file)) {
            try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                open.setLength(needed);
                DurableFiles.sync(file, open.getFD());
            }
        }
    }
}
