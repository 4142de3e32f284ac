package proglog.consensus.positions;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import proglog.Bytes;
import proglog.CorruptLogException;

/// The command that saves a consumer's position under a name. Immutable.
///
/// ```
///   byte  0      1          9
///        +------+----------+---------------+
///        |kind 2| offset   | name, UTF-8   |
///        |1 byte| 8 bytes  | 1..255 bytes  |
///        +------+----------+---------------+
/// ```
///
/// Numbers are big-endian.
///
/// @param name the consumer's name
/// @param offset the offset of the next record it will read
public record PositionCommand(String name, long offset) {

    /// The greatest length of a name, in UTF-8.
    public static final int MAX_NAME_BYTES = 255;

    /// As the offset, it deletes the position. A node of an earlier version would stop at a new
    /// kind of command.
    public static final long DELETED = Long.MAX_VALUE - 2;

    /// Its first byte, which tells it from a `BatchCommand`.
    static final byte KIND = 2;

    private static final int NAME = 1 + Long.BYTES;

    /// Rejects a name that is empty or too long, and a negative offset.
    public PositionCommand {
        int length = name.getBytes(StandardCharsets.UTF_8).length;
        if (length == 0 || length > MAX_NAME_BYTES) {
            throw new IllegalArgumentException(
                    "the name of a position must have 1 to %s bytes, but has %s"
                            .formatted(MAX_NAME_BYTES, length));
        }
        if (offset < 0) {
            throw new IllegalArgumentException("a position must be 0 or more, not " + offset);
        }
    }

    /// A command that gives a log a new, random id: see [SavedPositions#LOG_ID]. If its 63 bits
    /// repeated the former id, clients would not notice that the log was replaced.
    public static Bytes newLogId() {
        long id = new SecureRandom().nextLong(1, Long.MAX_VALUE);
        return new PositionCommand(SavedPositions.LOG_ID, id).encode();
    }

    /// Whether `command` saves a position.
    public static boolean isPositionCommand(Bytes command) {
        return !command.isEmpty() && command.byteAt(0) == KIND;
    }

    /// Whether `command` deletes a position.
    public static boolean deletes(Bytes command) {
        return isPositionCommand(command) && decode(command).offset() == DELETED;
    }

    public Bytes encode() {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        return Bytes.wrap(
                ByteBuffer.allocate(NAME + text.length)
                        .put(KIND)
                        .putLong(offset)
                        .put(text)
                        .array());
    }

    /// Decodes a command for which [#isPositionCommand] is true.
    public static PositionCommand decode(Bytes command) {
        if (command.length() <= NAME) {
            throw new CorruptLogException(
                    "a command of %s bytes cannot hold a position".formatted(command.length()));
        }
        try {
            return new PositionCommand(
                    command.slice(NAME, command.length() - NAME).toUtf8(),
                    command.asByteBuffer().getLong(1));
        } catch (IllegalArgumentException refused) {
            throw new CorruptLogException("a command holds no position", refused);
        }
    }
}
