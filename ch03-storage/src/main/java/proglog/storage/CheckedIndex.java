package proglog.storage;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The index of a segment. Before its first use its checksum is compared with the footer, and a
/// corrupt index is rebuilt from the store. Thread-safe.
final class CheckedIndex implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(CheckedIndex.class);

    private final Disk disk;
    private final SegmentFiles files;
    private final Store store;
    private final ReentrantLock checking = new ReentrantLock();
    private volatile Index index; // written under checking
    private volatile Optional<IndexFooter> unchecked; // until the check; written under checking

    /// Without a footer, the index is not checked.
    CheckedIndex(
            Disk disk, SegmentFiles files, Store store, Index index, Optional<IndexFooter> footer) {
        this.disk = disk;
        this.files = files;
        this.store = store;
        this.index = index;
        this.unchecked = footer;
    }

    /// The index, after it was checked.
    Index trusted() throws IOException {
        if (unchecked.isPresent()) {
            checking.lock();
            try {
                if (unchecked.isPresent()
                        && unchecked.get().entriesChecksum() != index.checksum()) {
                    logger.warn("index {} is corrupt; rebuilding it from the store", files.index());
                    index.close();
                    index = Recovery.rebuildIndex(disk, files, store);
                }
                unchecked = Optional.empty();
            } finally {
                checking.unlock();
            }
        }
        return index;
    }

    /// The index without a check: for the writer, which built it.
    Index own() {
        return index;
    }

    @Override
    public void close() {
        checking.lock(); // do not unmap the index while its checksum is computed
        try {
            index.close();
        } finally {
            checking.unlock();
        }
    }
}
