package proglog.consensus;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import proglog.Bytes;
import proglog.CorruptLogException;

/// The command that saves a consumer's position under a name. Immutable.
///
/// ```
///   byte  0      1          9
///        +------+----------+---------------+------+---------+
///        |kind 2| offset   | name, UTF-8   | 0xFF | holder  |
///        |1 byte| 8 bytes  | 1..255 bytes  |  1   | 4 bytes |
///        +------+----------+---------------+------+---------+
/// ```
///
/// Numbers are big-endian. The last two fields are left out if the holder is 0.
///
/// @param name the consumer's name
/// @param offset the offset of the next record it will read
/// @param holder for whom the broker counts the name; 0 keeps the holder, and is all that earlier
///   versions read
public record PositionCommand(String name, long offset, int holder) {

    /// The greatest length of a name, in UTF-8.
    public static final int MAX_NAME_BYTES = 255;

    /// As the offset, it deletes the position. A node of an earlier version would stop at a new
    /// kind of command.
    public static final long DELETED = Long.MAX_VALUE - 2;

    /// Its first byte, which tells it from a `BatchCommand`.
    static final byte KIND = 2;

    private static final int NAME = 1 + Long.BYTES;
    private static final int HOLDER_BYTES = 1 + Integer.BYTES;
    private static final byte NO_UTF_8 = (byte) 0xFF;

    public PositionCommand(String name, long offset) {
        this(name, offset, 0);
    }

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
        ByteBuffer command =
                ByteBuffer.allocate(NAME + text.length + (holder == 0 ? 0 : HOLDER_BYTES));
        command.put(KIND).putLong(offset).put(text);
        return Bytes.wrap((holder == 0 ? command : command.put(NO_UTF_8).putInt(holder)).array());
    }

    /// Decodes a command for which [#isPositionCommand] is true.
    public static PositionCommand decode(Bytes command) {
        if (command.length() <= NAME) {
            throw new CorruptLogException(
                    "a command of %s bytes cannot hold a position".formatted(command.length()));
        }
        int mark = command.length() - HOLDER_BYTES;
        boolean isHeld = mark > NAME && command.byteAt(mark) == NO_UTF_8;
        try {
            return new PositionCommand(
                    command.slice(NAME, (isHeld ? mark : command.length()) - NAME).toUtf8(),
                    command.asByteBuffer().getLong(1),
                    isHeld ? command.asByteBuffer().getInt(mark + 1) : 0);
        } catch (IllegalArgumentException refused) {
            throw new CorruptLogException("a command holds no position", refused);
        }
    }
}
