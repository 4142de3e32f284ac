package proglog.consensus.jraft.snapshots;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.storage.SealedStore;

/// The header of a snapshot's file `state`, which describes the log beside it. Immutable.
///
/// ```
///  0       4         8       16     24            32      n-8
/// ┌───────┬─────────┬───────┬──────┬─────────────┬───────┬──────────┐
/// │ magic │ version │ index │ term │ next offset │ state │ checksum │
/// └───────┴─────────┴───────┴──────┴─────────────┴───────┴──────────┘
/// ```
///
/// The checksum is the CRC32C of everything before it, as a long.
///
/// @param index the index of the last applied entry
/// @param term the term of that entry
/// @param nextOffset the number of records up to and including that entry
/// @param isCompacted whether the snapshot has a compacted part. Its version is 2 then, which a
///   program rejects that would ignore that part
public record SnapshotState(long index, long term, long nextOffset, boolean isCompacted) {

    /// The name of the file in a snapshot.
    public static final String FILE = "state";

    private static final int MAGIC = 0x504C5353; // PLSS
    private static final int VERSION = 1;
    private static final int COMPACTED_VERSION = 2;
    private static final int HEADER_BYTES = 32;

    /// Writes the content of the state.
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream target) throws IOException;
    }

    /// Writes `file`, without a sync.
    void write(Path file, Content content) throws IOException {
        CRC32C crc = new CRC32C();
        try (DataOutputStream plain =
                new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            DataOutputStream out = new DataOutputStream(new CheckedOutputStream(plain, crc));
            out.writeInt(MAGIC);
            out.writeInt(isCompacted ? COMPACTED_VERSION : VERSION);
            out.writeLong(index);
            out.writeLong(term);
            out.writeLong(nextOffset);
            content.writeTo(out);
            out.flush();
            plain.writeLong(crc.getValue());
        }
    }

    /// Reads the header of `file`, and verifies the checksum.
    public static SnapshotState read(Path file) throws IOException {
        try (DataInputStream content = open(file)) {
            return read(content, Files.size(file), file.toString());
        }
    }

    /// The same for the `size` bytes of `content`, which messages call `file`.
    static SnapshotState read(InputStream content, long size, String file) throws IOException {
        CRC32C crc = new CRC32C();
        long checked = size - Long.BYTES;
        try {
            DataInputStream plain = new DataInputStream(content);
            DataInputStream in = new DataInputStream(new CheckedInputStream(plain, crc));
            int magic = in.readInt();
            int version = in.readInt();
            if (magic == MAGIC && version != VERSION && version != COMPACTED_VERSION) {
                throw new LogUnavailableException(
                        "%s is of version %s, this program reads versions up to %s"
                                .formatted(file, version, COMPACTED_VERSION));
            }
            SnapshotState state =
                    new SnapshotState(
                            in.readLong(),
                            in.readLong(),
                            in.readLong(),
                            version == COMPACTED_VERSION);
            in.skipNBytes(checked - HEADER_BYTES);
            if (magic != MAGIC || plain.readLong() != crc.getValue()) {
                throw new CorruptLogException(
                        file + ": expected a snapshot with a valid checksum, found none");
            }
            return state;
        } catch (EOFException e) {
            throw new CorruptLogException(
                    "%s: expected a snapshot, found %s bytes".formatted(file, size), e);
        }
    }

    /// The content of the state in `file`, which [#read] has checked. The caller closes it.
    public static InputStream content(Path file) throws IOException {
        DataInputStream in = open(file);
        in.skipNBytes(HEADER_BYTES);
        return new LimitedInputStream(in, Files.size(file) - HEADER_BYTES - Long.BYTES);
    }

    private static DataInputStream open(Path file) throws IOException {
        return new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
    }

    /// Fails if the snapshot in `folder` has lost its compacted part.
    public void requireCompacted(Path folder) {
        if (isCompacted && Files.notExists(folder.resolve(SealedStore.NAME))) {
            throw new CorruptLogException(folder + ": expected a compacted part, found none");
        }
    }
}
