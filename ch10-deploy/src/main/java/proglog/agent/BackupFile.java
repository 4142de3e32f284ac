package proglog.agent;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UTFDataFormatException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipException;

/// A backup file. Immutable.
///
/// ```
///   magic PLBK 4 | version 4 | files | 0: 1 | count of files 4 | checksum 8
///   a file:  1: 1 | length of its name 2 | name | size 8 | content
/// ```
///
/// The checksum, CRC32C as a long, covers everything before it.
///
/// @param path its name in messages
/// @param opener opens its bytes, which may come from a pipe
record BackupFile(Path path, BackupSource.Opener opener) {

    static final int MAGIC = 0x504C424B; // PLBK
    static final int VERSION = 1;
    static final int FILE = 1;
    static final int END = 0;

    private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9._]{0,99}";

    BackupFile(Path path) {
        this(path, () -> Files.newInputStream(path));
    }

    /// The size of a backup.
    ///
    /// @param files number of files
    /// @param bytes total size of the files
    record Content(int files, long bytes) {}

    /// Receives the files of a backup.
    interface FileReader {

        /// Reads the `size` bytes of the file `name` from `content`.
        void read(String name, long size, InputStream content) throws IOException;
    }

    /// Rejects a name that could leave the target directory.
    static void requireName(String name) throws IOException {
        if (!name.matches(NAME)) {
            throw new IOException("a backup cannot hold a file called '%s'".formatted(name));
        }
    }

    /// Reads the whole file; fails unless it is complete and its checksum matches.
    Content verify() throws IOException {
        return read((_, size, content) -> content.skipNBytes(size));
    }

    /// The same, and gives each file to `reader` on the way.
    Content verify(FileReader reader) throws IOException {
        return read(reader);
    }

    private Content read(FileReader reader) throws IOException {
        CRC32C checksum = new CRC32C();
        try (DataInputStream plain = new DataInputStream(new BufferedInputStream(opener.open()))) {
            DataInputStream in = new DataInputStream(new CheckedInputStream(plain, checksum));
            requireVersion(in);
            int files = 0;
            long bytes = 0;
            for (int kind = in.readUnsignedByte(); kind == FILE; kind = in.readUnsignedByte()) {
                String name = in.readUTF();
                if (!name.matches(NAME)) {
                    throw damaged();
                }
                long size = in.readLong();
                reader.read(name, size, in);
                files++;
                bytes += size;
            }
            int expected = in.readInt();
            long found = checksum.getValue();
            if (expected != files || plain.readLong() != found || plain.read() >= 0) {
                throw damaged();
            }
            return new Content(files, bytes);
        } catch (EOFException | UTFDataFormatException | ZipException _) {
            throw damaged();
        }
    }

    private void requireVersion(DataInputStream in) throws IOException {
        if (in.readInt() != MAGIC) {
            throw new IOException(
                    "%s is not a backup; if it is an archive or compressed with another tool than gzip, extract the backup or pipe it in, with - as its name"
                            .formatted(path));
        }
        int version = in.readInt();
        if (version != VERSION) {
            throw new IOException(
                    "%s is a backup of version %s, this program reads version %s"
                            .formatted(path, version, VERSION));
        }
    }

    private IOException damaged() {
        return new IOException("%s is damaged or not complete".formatted(path));
    }
}
