package proglog.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maps offsets to the file positions of a store's frames. [IndexEntries] holds the entries.
///
/// While the index is open, its file has the maximum size and is memory-mapped. Sealing or closing
/// it truncates the file to its real size. Entries are read through the mapping but written through
/// the file, so a full disk causes an `IOException`, and not a fault during a memory access. One
/// thread at a time writes. Any number of threads read the published entries.
public final class Index implements AutoCloseable {

    public static final int ENTRY_BYTES = 12;

    private static final Logger logger = LoggerFactory.getLogger(Index.class);

    /// How many entries are buffered in memory before they are written. Losing them in a crash is
    /// harmless, because the index of the last segment is then rebuilt.
    private static final int TAIL_ENTRIES = 1024;

    /// Where the frame with this first offset begins. The offset is relative to the segment's base.
    public record Entry(int relativeOffset, long position) {}

    private final Disk disk;
    private final Path path;
    private volatile DataFile file; // written by the writer
    private final MappedEntries entries; // those in the file
    private final int limit; // entries that may be added, even if more fit the mapping
    private volatile IndexEntries tail; // not in the file yet; the writer replaces a full one
    private int written; // entries in the file or the tail; by the writer only
    private volatile int published; // entries that readers see; written by the writer
    private volatile boolean sealed; // written by the writer

    private Index(
            Disk disk,
            Path path,
            DataFile file,
            MappedFile map,
            int limit,
            int published,
            boolean sealed) {
        this.disk = disk;
        this.path = path;
        this.file = file;
        this.entries = new MappedEntries(path, map);
        this.limit = limit;
        this.written = published;
        this.published = published;
        this.sealed = sealed;
        this.tail = IndexEntries.inMemory(published, sealed ? 0 : TAIL_ENTRIES);
    }

    /// Creates an empty index at `path`, or empties an existing one. The index is full at
    /// `maxBytes`, but has room for at least `entries`.
    static Index create(Disk disk, Path path, int maxBytes, int entries) throws IOException {
        int limit = maxBytes / ENTRY_BYTES;
        DataFile file =
                disk.open(
                        path,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
        try {
            file.truncate(0);
            MappedFile map = MappedFile.grown(path, (long) Math.max(limit, entries) * ENTRY_BYTES);
            return new Index(disk, path, file, map, limit, 0, false);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /// Opens the index at `path`, which was sealed with `entries`.
    static Index openSealed(Disk disk, Path path, int entries) throws IOException {
        MappedFile map = MappedFile.existing(path, (long) entries * ENTRY_BYTES);
        return new Index(disk, path, new OnDemandFile(disk, path), map, entries, entries, true);
    }

    /// How many more entries fit; 0 or less when the index is full.
    int room() {
        return limit - written;
    }

    /// Adds an entry. Readers do not see it before [#publish].
    void append(int relativeOffset, long position) throws IOException {
        if (written == entries.capacity()) {
            throw new IndexFullException(written);
        }
        if (written - tail.first() == TAIL_ENTRIES) {
            flush();
        }
        tail.put(written, relativeOffset, position);
        written++;
    }

    /// Writes the tail to the file.
    void flush() throws IOException {
        IndexEntries full = tail;
        ByteBuffer bytes = full.bytes().duplicate().limit((written - full.first()) * ENTRY_BYTES);
        file.write(bytes, (long) full.first() * ENTRY_BYTES);
        // Replace the tail only after the write, because readers need the old tail until then.
        tail = IndexEntries.inMemory(written, TAIL_ENTRIES);
    }

    /// Lets readers see all entries.
    void publish() {
        published = written;
    }

    /// Removes the entries that were not published.
    void discard() {
        written = published;
        if (written < tail.first()) { // some of them are in the file already
            tail = IndexEntries.inMemory(written, TAIL_ENTRIES);
        }
    }

    /// The number of published entries.
    int size() {
        return published;
    }

    /// The entry with this number, counted from 0.
    Entry entry(int number) {
        if (number < 0 || number >= published) {
            throw new IndexOutOfBoundsException(
                    "entry %s is outside [0, %s)".formatted(number, published));
        }
        IndexEntries unwritten = tail;
        return number < unwritten.first()
                ? new Entry(entries.relativeOffset(number), entries.position(number))
                : new Entry(unwritten.relativeOffset(number), unwritten.position(number));
    }

    /// The last entry; empty when there is none.
    Optional<Entry> last() {
        int size = published;
        return size == 0 ? Optional.empty() : Optional.of(entry(size - 1));
    }

    /// The number of the last entry at or below `relativeOffset`; -1 when there is none.
    int floor(long relativeOffset) {
        int high = published - 1;
        IndexEntries unwritten = tail;
        int low = 0;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (relativeOffset(unwritten, middle) <= relativeOffset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    private int relativeOffset(IndexEntries unwritten, int number) {
        return number < unwritten.first()
                ? entries.relativeOffset(number)
                : unwritten.relativeOffset(number);
    }

    /// The checksum of all entries, which must be in the file.
    int checksum() {
        return entries.checksum(published);
    }

    /// Writes the footer after the entries, durably.
    void seal(IndexFooter footer) throws IOException {
        file.write(footer.encode(), (long) published * ENTRY_BYTES);
        sealed = true;
        tail = IndexEntries.inMemory(published, 0);
        truncate();
        file.force();
        try (DataFile _ = file) {
            file = new OnDemandFile(disk, path);
        }
    }

    private void truncate() throws IOException {
        entries.truncate(file, published, sealed ? IndexFooter.BYTES : 0);
    }

    /// Unmaps the file and truncates it to its real size.
    @Override
    public void close() {
        if (entries.isOpen()) {
            entries.close();
            try (DataFile last = file) {
                if (!(last instanceof OnDemandFile)) { // else it was sealed
                    flush();
                    truncate();
                }
            } catch (IOException e) { // no harm: the index is rebuilt when the log is opened
                logger.warn("an index could not be completed: {}", e.getMessage());
            }
        }
    }
}
