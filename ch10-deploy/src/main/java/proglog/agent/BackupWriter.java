package proglog.agent;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import java.util.zip.GZIPOutputStream;
import proglog.storage.AtomicFile;

/// Writes a [BackupFile] to a stream, or to a file that gets its name once it is complete and
/// synced. Not thread-safe.
final class BackupWriter implements AutoCloseable {

    private static final int GZIP_BUFFER_BYTES = 128 * 1024;

    private final Optional<AtomicFile> file;
    private final OutputStream target;
    private final CRC32C checksum = new CRC32C();
    private final DataOutputStream out;
    private int files;
    private long bytes;
    private long remaining; // of the current file

    private BackupWriter(Optional<AtomicFile> file, OutputStream target) {
        this.file = file;
        this.target = target;
        this.out =
                new DataOutputStream(
                        new CheckedOutputStream(new BufferedOutputStream(target), checksum));
    }

    /// Starts writing `target`, which must not exist. Only its owner may read it, as with the log.
    /// A file whose name ends in `.gz` is compressed.
    static BackupWriter create(Path target) throws IOException {
        AtomicFile file = AtomicFile.begin(target, AtomicFile.SECRET);
        OutputStream out = Files.newOutputStream(file.draft());
        return new BackupWriter(
                        Optional.of(file),
                        compresses(target) ? new GZIPOutputStream(out, GZIP_BUFFER_BYTES) : out)
                .begin();
    }

    static boolean compresses(Path target) {
        return target.toString().toLowerCase(Locale.ROOT).endsWith(".gz");
    }

    /// Starts writing to `target`, which the caller closes.
    static BackupWriter to(OutputStream target) throws IOException {
        return new BackupWriter(Optional.empty(), target).begin();
    }

    private BackupWriter begin() throws IOException {
        out.writeInt(BackupFile.MAGIC);
        out.writeInt(BackupFile.VERSION);
        return this;
    }

    /// Starts the next file, of `size` bytes.
    void beginFile(String name, long size) throws IOException {
        requireEnded();
        BackupFile.requireName(name);
        out.writeByte(BackupFile.FILE);
        out.writeUTF(name);
        out.writeLong(size);
        files++;
        bytes += size;
        remaining = size;
    }

    /// Appends a chunk to the current file.
    void write(ByteBuffer chunk) throws IOException {
        if (chunk.remaining() > remaining) {
            throw new IOException("a file is longer than its declared size");
        }
        remaining -= chunk.remaining();
        byte[] copy = new byte[chunk.remaining()];
        chunk.get(copy);
        out.write(copy);
    }

    /// Finishes the backup after `count` files. Returns once it is synced and has its final name.
    BackupFile.Content complete(int count) throws IOException {
        requireEnded();
        if (count != files) {
            throw new IOException("expected %s files, received %s".formatted(count, files));
        }
        out.writeByte(BackupFile.END);
        out.writeInt(files);
        out.writeLong(checksum.getValue());
        out.flush();
        if (file.isPresent()) {
            target.close();
            file.get().publish();
        }
        return new BackupFile.Content(files, bytes);
    }

    private void requireEnded() throws IOException {
        if (remaining != 0) {
            throw new IOException("a file ended %s bytes too soon".formatted(remaining));
        }
    }

    /// Deletes an incomplete backup.
    @Override
    public void close() throws IOException {
        if (file.isPresent()) {
            try (AtomicFile _ = file.get()) {
                target.close();
            }
        }
    }
}
