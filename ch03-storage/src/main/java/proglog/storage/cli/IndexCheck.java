package proglog.storage.cli;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.storage.Damage;
import proglog.storage.DataFile;
import proglog.storage.Disk;
import proglog.storage.Frame;
import proglog.storage.Index;
import proglog.storage.IndexFooter;
import proglog.storage.SegmentFiles;

/// Compares the entries of an index with the frames of its store, as these are read. Not
/// thread-safe.
///
/// A wrong entry is corruption only if the index has a valid footer, because a log only uses such
/// an index when it is opened, and rebuilds any other. The last index of a log that is open, or has
/// crashed, ends with zeros.
final class IndexCheck implements Closeable {

    private static final int CHUNK_BYTES = 1024 * Index.ENTRY_BYTES;

    private final SegmentFiles files;
    private final Optional<DataFile> file;
    private final Optional<IndexFooter> footer;
    private final Consumer<Finding> findings;
    private final long end; // of the entries in the file
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private long chunkEnd; // position in the file
    private int correct; // entries so far
    private boolean done; // after the first wrong entry

    private IndexCheck(
            SegmentFiles files,
            Optional<DataFile> file,
            Optional<IndexFooter> footer,
            long end,
            Consumer<Finding> findings) {
        this.files = files;
        this.file = file;
        this.footer = footer;
        this.end = end;
        this.findings = findings;
    }

    /// Opens the index of a segment, if it exists. `footer` is present if it matches the store.
    static IndexCheck open(
            Disk disk, SegmentFiles files, Optional<IndexFooter> footer, Consumer<Finding> findings)
            throws IOException {
        try {
            DataFile file = disk.open(files.index(), StandardOpenOption.READ);
            long entries = file.size() / Index.ENTRY_BYTES;
            long end = footer.map(f -> (long) f.entries()).orElse(entries) * Index.ENTRY_BYTES;
            return new IndexCheck(files, Optional.of(file), footer, end, findings);
        } catch (NoSuchFileException _) {
            return new IndexCheck(files, Optional.empty(), footer, 0, findings);
        }
    }

    /// Compares the next entry with the next frame.
    void frame(Frame frame) throws IOException {
        if (done) {
            return;
        }
        Optional<Index.Entry> entry = next();
        int relativeOffset = (int) (frame.firstOffset() - files.base());
        Index.Entry expected = new Index.Entry(relativeOffset, frame.position());
        if (entry.isPresent() && entry.get().equals(expected)) {
            correct++;
        } else {
            done = true;
            boolean unwritten = entry.isPresent() && entry.get().position() == 0;
            if (footer.isPresent() || !unwritten) {
                report(
                        position(entry),
                        text(expected),
                        entry.map(IndexCheck::text).orElse("no entry"));
            }
        }
    }

    /// Skips the entries of corrupt frames. The next intact one begins at `position`.
    void skipTo(long position) throws IOException {
        while (!done) {
            Optional<Index.Entry> entry = next();
            if (entry.isEmpty()) {
                return;
            }
            if (entry.get().position() >= position) {
                chunk.position(chunk.position() - Index.ENTRY_BYTES);
                return;
            }
        }
    }

    /// Checks the end of the index. The store ends before the record `next`.
    void end(long next) throws IOException {
        if (done || footer.isEmpty()) {
            return;
        }
        Optional<Index.Entry> entry = next();
        if (entry.isPresent()) {
            report(position(entry), "no more entries", text(entry.get()));
        } else if (footer.get().nextOffset() != next) {
            report(end, "a footer with next offset " + next, "" + footer.get().nextOffset());
        }
    }

    int correct() {
        return correct;
    }

    private long position(Optional<Index.Entry> justRead) {
        return chunkEnd - chunk.remaining() - (justRead.isPresent() ? Index.ENTRY_BYTES : 0);
    }

    private void report(long position, String expected, String found) {
        boolean trusted = footer.isPresent();
        findings.accept(
                new Finding(
                        trusted ? Finding.Kind.DAMAGE : Finding.Kind.STALE_INDEX,
                        files.index(),
                        new Damage(position, expected, found),
                        trusted
                                ? "no record is lost: it is rebuilt when it is first used"
                                : "rebuilt when the log is opened"));
    }

    private static String text(Index.Entry entry) {
        return "entry (%s, %s)".formatted(entry.relativeOffset(), entry.position());
    }

    private Optional<Index.Entry> next() throws IOException {
        if (!chunk.hasRemaining()) {
            byte[] bytes = new byte[(int) Math.min(CHUNK_BYTES, end - chunkEnd)];
            if (bytes.length == 0) {
                return Optional.empty();
            }
            file.orElseThrow().read(bytes, 0, bytes.length, chunkEnd);
            chunkEnd += bytes.length;
            chunk = ByteBuffer.wrap(bytes);
        }
        return Optional.of(new Index.Entry(chunk.getInt(), chunk.getLong()));
    }

    @Override
    public void close() throws IOException {
        if (file.isPresent()) {
            file.get().close();
        }
    }
}
