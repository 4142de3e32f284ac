package proglog.storage;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.CRC32C;
import proglog.CorruptLogException;

/// The first bytes of a store. Immutable.
///
/// ```
///  0       4         8      16       24      28         32
/// ┌───────┬─────────┬──────┬────────┬───────┬──────────┬────────
/// │ magic │ version │ base │ log id │ epoch │ checksum │ frames
/// └───────┴─────────┴──────┴────────┴───────┴──────────┴────────
/// ```
///
/// @param base the offset of the first record
/// @param logId a random number, the same in all stores of a log
/// @param epoch how often the log was reset; stores of earlier epochs are leftovers
public record StoreHeader(long base, long logId, int epoch) {

    public static final int BYTES = 32;

    /// The version of the file format that this program reads and writes.
    public static final int VERSION = 1;

    private static final int MAGIC = 0x504C4F47; // PLOG

    byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        bytes.putInt(MAGIC).putInt(VERSION).putLong(base).putLong(logId).putInt(epoch);
        return bytes.putInt(checksum(bytes.array())).array();
    }

    /// Reads the header of the store `file`, whose path is in the message if it has none.
    static StoreHeader read(DataFile file, Path path) throws IOException {
        byte[] bytes = new byte[BYTES];
        try {
            file.read(bytes, 0, bytes.length, 0);
        } catch (EOFException e) {
            throw new CorruptLogException(
                    "%s, position 0: expected a header of %s bytes, found %s bytes"
                            .formatted(path, BYTES, file.size()),
                    e);
        }
        return decode(bytes, path);
    }

    public static StoreHeader decode(byte[] bytes, Path file) {
        Optional<Damage> damage = damage(bytes);
        if (damage.isPresent()) {
            throw new CorruptLogException(file + ", " + damage.get());
        }
        ByteBuffer header = ByteBuffer.wrap(bytes);
        int version = header.getInt(4);
        if (version != VERSION) {
            throw new UnsupportedVersionException(file.toString(), version, VERSION);
        }
        return new StoreHeader(header.getLong(8), header.getLong(16), header.getInt(24));
    }

    /// The first error in the header `bytes`. Of another version only the magic number is checked.
    public static Optional<Damage> damage(byte[] bytes) {
        ByteBuffer header = ByteBuffer.wrap(bytes);
        if (header.getInt(0) != MAGIC) {
            return Optional.of(difference(0, "magic number", MAGIC, header.getInt(0)));
        }
        if (header.getInt(4) == VERSION && header.getInt(28) != checksum(bytes)) {
            return Optional.of(difference(28, "checksum", checksum(bytes), header.getInt(28)));
        }
        return Optional.empty();
    }

    private static Damage difference(int position, String what, int expected, int found) {
        return new Damage(
                position,
                String.format(Locale.ROOT, "%s 0x%08x", what, expected),
                String.format(Locale.ROOT, "0x%08x", found));
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, 28);
        return (int) crc.getValue();
    }
}
