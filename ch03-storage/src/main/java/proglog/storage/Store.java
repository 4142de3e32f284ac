package proglog.storage;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CorruptLogException;

/// A file of frames. An append returns a file position, and a read takes file positions.
///
/// One thread at a time writes. Any number of threads read what was published to them.
public final class Store implements Closeable {

    private static final Logger logger = LoggerFactory.getLogger(Store.class);

    static final int CHUNK_BYTES = 128 * 1024;

    /// Larger pieces are read from the file: pages read through a mapping count as memory of this
    /// process until the file is unmapped.
    private static final int MAX_MAPPED_BYTES = 32 * 1024;

    /// The maximum number of bytes that are preallocated at once.
    private static final int MAX_RESERVE_BYTES = 1024 * 1024;

    /// No space is preallocated for a file below this size.
    private static final int MIN_RESERVED_BYTES = 16 * 1024;

    /// Preallocated space holds at least this many appends of the size of the last append.
    private static final int RESERVED_APPENDS = 8;

    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(64 * 1024).asReadOnlyBuffer();

    private final Disk disk;
    private final Path path;
    private final StoreHeader header;
    private final ReentrantLock syncing = new ReentrantLock(); // no truncation during a sync
    private final OnDemandFile onDemand; // for readers that keep the file open
    private volatile DataFile file; // written under syncing
    private volatile Optional<MappedFile> map = Optional.empty(); // written by seal
    private volatile long size; // written by the writer
    private volatile long synced; // written under syncing
    private long reserved; // the end of the zeros after the frames; by the writer only

    private Store(Disk disk, Path path, DataFile file, StoreHeader header, long size) {
        this.disk = disk;
        this.path = path;
        this.onDemand = new OnDemandFile(disk, path);
        this.file = file;
        this.header = header;
        this.size = size;
        this.synced = size;
    }

    /// Creates an empty store, durably. Replaces an existing file.
    static Store create(Disk disk, SegmentFiles files, StoreHeader header) throws IOException {
        DurableFiles.write(
                disk, files.temporary(), file -> file.write(ByteBuffer.wrap(header.encode()), 0));
        DurableFiles.rename(disk, files.temporary(), files.store());
        return open(disk, files);
    }

    /// Opens the store of a segment and checks its header.
    static Store open(Disk disk, SegmentFiles files) throws IOException {
        return open(
                disk,
                files,
                disk.open(files.store(), StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    /// Opens the store read-only, because the process may lack the permission to write.
    public static Store openToRead(Disk disk, SegmentFiles files) throws IOException {
        return open(disk, files, disk.open(files.store(), StandardOpenOption.READ));
    }

    private static Store open(Disk disk, SegmentFiles files, DataFile file) throws IOException {
        try {
            StoreHeader header = StoreHeader.read(file, files.store());
            if (header.base() != files.base()) {
                throw new CorruptLogException(
                        "%s, position 8: expected base %s, found %s"
                                .formatted(files.store(), files.base(), header.base()));
            }
            return new Store(disk, files.store(), file, header, file.size());
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /// Writes `frames` at the end, and returns the position of the first one.
    long append(ByteBuffer frames) throws IOException {
        long position = size;
        int written = frames.remaining();
        file.write(frames, position);
        size = position + written;
        return position;
    }

    /// Preallocates space by writing zeros after the frames, if the last append grew the file. The
    /// next appends overwrite the zeros and sync faster, because the file's size does not change.
    ///
    /// If the disk has no space for the zeros, the file continues to grow with each append.
    void reserve() throws IOException {
        long bytes = Math.min(size, MAX_RESERVE_BYTES);
        boolean isWorthwhile = RESERVED_APPENDS * (size - synced) <= bytes;
        if (size <= reserved || size < MIN_RESERVED_BYTES || !isWorthwhile) {
            return;
        }
        try {
            long end = size + bytes;
            for (long at = size; at < end; at += ZEROS.capacity()) {
                file.write(ZEROS.duplicate().limit((int) Math.min(ZEROS.capacity(), end - at)), at);
            }
            reserved = end;
        } catch (IOException e) {
            logger.debug("could not preallocate space for {}", path, e);
            truncate(size);
            reserved = Long.MAX_VALUE;
        }
    }

    /// Deletes the zeros after the frames. Returns whether there were any.
    boolean cutReserve() throws IOException {
        if (reserved <= size) {
            return false;
        }
        truncate(size);
        return true;
    }

    /// Whether there is nothing but zeros from `position` on.
    public boolean isBlankFrom(long position) throws IOException {
        byte[] blank = new byte[CHUNK_BYTES];
        for (long at = position; at < size; at += CHUNK_BYTES) {
            byte[] chunk = read(at, Math.min(size, at + CHUNK_BYTES));
            if (!Arrays.equals(chunk, 0, chunk.length, blank, 0, chunk.length)) {
                return false;
            }
        }
        return true;
    }

    /// Reads the bytes from `from` up to, not including, `to`.
    public byte[] read(long from, long to) throws IOException {
        if (map.isPresent() && to - from <= MAX_MAPPED_BYTES) {
            return map.get().bytes().asSlice(from, to - from).toArray(ValueLayout.JAVA_BYTE);
        }
        byte[] bytes = new byte[Math.toIntExact(to - from)];
        DataFile now = file;
        try {
            now.read(bytes, 0, bytes.length, from);
        } catch (IOException e) {
            if (now.equals(file)) {
                throw e;
            }
            file.read(bytes, 0, bytes.length, from); // the store was sealed meanwhile
        }
        return bytes;
    }

    /// How many bytes to read at least, so that several frames share a system call; 0 for a mapped
    /// file, which needs no system call.
    int readAheadBytes() {
        return map.isPresent() ? 0 : CHUNK_BYTES;
    }

    /// Maps the file into memory, because it will not change any more, and keeps it closed between
    /// reads. `frames` is the number of frames. A file of large frames is not mapped, because
    /// reading the length of a frame would load the pages around it.
    void seal(int frames) throws IOException {
        if (size / Math.max(1, frames) <= MAX_MAPPED_BYTES) {
            try {
                map = Optional.of(MappedFile.existing(path, size));
            } catch (IOException e) {
                logger.warn("{} could not be mapped: it is read as a file", path, e);
            }
        }
        syncing.lock();
        try (DataFile _ = file) {
            file = new OnDemandFile(disk, path);
        } finally {
            syncing.unlock();
        }
    }

    /// Opens the file for a reader, until the store is closed at the latest.
    OnDemandFile onDemand() {
        return onDemand;
    }

    /// Syncs everything written so far, and returns how many bytes were not synced before. Any
    /// thread may call it while another one writes.
    long force() throws IOException {
        syncing.lock();
        try {
            long written = size;
            long before = synced;
            file.force();
            synced = written;
            return written - before;
        } finally {
            syncing.unlock();
        }
    }

    /// Makes everything that an earlier process wrote durable, and returns the store to use from
    /// now on. Everything before the position `from` is known to be synced.
    Store repaired(long from, SegmentFiles files) throws IOException {
        force(); // a killed process may not have synced its last writes
        close(); // a copy may replace the file
        var _ = disk.repairLostWrites(path, from);
        return open(disk, files);
    }

    /// Deletes everything from `position` on.
    void truncate(long position) throws IOException {
        syncing.lock();
        try {
            file.truncate(position);
            size = position;
            synced = Math.min(synced, position);
            reserved = position;
        } finally {
            syncing.unlock();
        }
    }

    public Path path() {
        return path;
    }

    public StoreHeader header() {
        return header;
    }

    /// The position of the next frame.
    public long size() {
        return size;
    }

    /// The position up to which the file is synced.
    long synced() {
        return synced;
    }

    @Override
    public void close() throws IOException {
        map.ifPresent(MappedFile::close);
        try (onDemand) {
            file.close();
        }
    }
}
