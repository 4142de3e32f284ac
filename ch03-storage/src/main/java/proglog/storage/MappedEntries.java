package proglog.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32C;

/// The entries in the file of an [Index], which are read through a mapping. Thread-safe.
///
/// The file is unmapped while it is truncated: see [PortableFiles]. A read at that moment waits,
/// and uses the next mapping. A read after [#close] throws an `IllegalStateException`.
final class MappedEntries implements AutoCloseable {

    private final Path path;
    private final ReentrantLock remapping = new ReentrantLock();
    private MappedFile map; // guarded by remapping
    private volatile IndexEntries entries; // in map; written under remapping
    private volatile int capacity; // written under remapping
    private volatile boolean isClosed; // written under remapping

    MappedEntries(Path path, MappedFile map) {
        this.path = path;
        this.map = map;
        this.entries = new IndexEntries(0, map.bytes().asByteBuffer());
        this.capacity = entries.capacity();
    }

    int capacity() {
        return capacity;
    }

    int relativeOffset(int number) {
        try {
            return entries.relativeOffset(number);
        } catch (IllegalStateException unmapped) {
            return remapped(unmapped).relativeOffset(number);
        }
    }

    long position(int number) {
        try {
            return entries.position(number);
        } catch (IllegalStateException unmapped) {
            return remapped(unmapped).position(number);
        }
    }

    /// The checksum of the first `count` entries. It must not run beside [#truncate] or [#close].
    int checksum(int count) {
        CRC32C crc = new CRC32C();
        crc.update(entries.bytes().slice(0, count * Index.ENTRY_BYTES));
        return (int) crc.getValue();
    }

    /// Truncates `file`, which is the mapped one, after `count` entries and `moreBytes`. Call it
    /// once before [#close], or after it.
    void truncate(DataFile file, int count, int moreBytes) throws IOException {
        remapping.lock();
        try {
            map.close();
            capacity = count;
            file.truncate((long) count * Index.ENTRY_BYTES + moreBytes);
            remap();
        } finally {
            remapping.unlock();
        }
    }

    // If the truncation has failed, the first reader maps the file.
    private IndexEntries remapped(IllegalStateException unmapped) {
        remapping.lock();
        try {
            remap();
            return entries;
        } catch (IOException failure) {
            failure.addSuppressed(unmapped);
            throw new IllegalStateException(path + " could not be mapped: " + failure, failure);
        } finally {
            remapping.unlock();
        }
    }

    private void remap() throws IOException {
        if (!isClosed && !map.isOpen()) {
            map = MappedFile.existing(path, (long) capacity * Index.ENTRY_BYTES);
            entries = new IndexEntries(0, map.bytes().asByteBuffer());
        }
    }

    boolean isOpen() {
        return !isClosed;
    }

    @Override
    public void close() {
        remapping.lock();
        try {
            isClosed = true;
            map.close();
        } finally {
            remapping.unlock();
        }
    }
}
