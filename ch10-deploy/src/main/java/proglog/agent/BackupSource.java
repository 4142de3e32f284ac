package proglog.agent;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Where a backup is read from: a file or a pipe, plain or compressed with gzip. It is read once,
/// from its start to its end. Not thread-safe.
public final class BackupSource {

    private static final int BUFFER_BYTES = 128 * 1024;
    private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b};

    interface Opener {
        InputStream open() throws IOException;
    }

    private final Path name;
    private final Opener bytes;
    private final LongConsumer progress;

    private BackupSource(Path name, Opener bytes, LongConsumer progress) {
        this.name = name;
        this.bytes = bytes;
        this.progress = progress;
    }

    /// The backup in `file`, which may be a named pipe.
    public static BackupSource of(Path file) {
        return new BackupSource(file, () -> open(file), _ -> {});
    }

    /// The backup in `standardInput`, which is closed when it has been read.
    public static BackupSource of(InputStream standardInput) {
        return new BackupSource(Path.of("standard input"), () -> standardInput, _ -> {});
    }

    /// The same source; `progress` gets the size of each chunk that is read, before decompression.
    public BackupSource reportingTo(LongConsumer progress) {
        return new BackupSource(name, bytes, progress);
    }

    Path name() {
        return name;
    }

    /// Gives each file to `reader`; fails unless the backup is complete and its checksum matches.
    void read(BackupFile.FileReader reader) throws IOException {
        var _ = new BackupFile(name, this::decompressed).verify(reader);
    }

    IOException damaged() {
        return new IOException("%s is damaged or not complete".formatted(name));
    }

    private static InputStream open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(
                    "%s is a directory, not a file written by proglog backup".formatted(file));
        }
        return Files.newInputStream(file);
    }

    private InputStream decompressed() throws IOException {
        InputStream in = new ObservedInput(bytes.open(), (_, _, count) -> progress.accept(count));
        try {
            PushbackInputStream content = new PushbackInputStream(in, GZIP_MAGIC.length);
            byte[] head = content.readNBytes(GZIP_MAGIC.length);
            if (head.length == 0) {
                throw new IOException("%s is empty, so it is not a backup".formatted(name));
            }
            content.unread(head);
            return Arrays.equals(head, GZIP_MAGIC)
                    ? new GZIPInputStream(content, BUFFER_BYTES)
                    : content;
        } catch (EOFException | ZipException _) { // at the beginning of a gzip file
            in.close();
            throw damaged();
        } catch (IOException failure) {
            in.close();
            throw failure;
        }
    }
}
