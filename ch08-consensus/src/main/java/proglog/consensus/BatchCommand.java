package proglog.consensus;

import java.nio.ByteBuffer;
import java.util.List;
import proglog.Batch;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.ProducerSequence;

/// A batch of values as a command. Immutable, except for the time, which the leader sets once,
/// before it proposes the command.
///
/// ```
///   byte  0        1          9          17           25       29                29+4n
///        +--------+----------+----------+------------+--------+-----------------+--------+
///        |version | producer | sequence | time       | count  | length of each  | values |
///        |1 byte  | 8 bytes  | 8 bytes  | 8 bytes,   | 4 bytes| value: 4 bytes  |        |
///        |        |          |          | ns of 1970 |        | times count     |        |
///        +--------+----------+----------+------------+--------+-----------------+--------+
/// ```
///
/// Numbers are big-endian. A packed batch has other bytes after its count: see [BatchView].
public final class BatchCommand {

    /// The first byte of a batch. A new format needs an unused number: 2 is a `PositionCommand`.
    static final byte VERSION = 1;

    static final byte PACKED = 5;

    private static final int PRODUCER = 1;
    private static final int SEQUENCE = 9;
    static final int TIME = 17;
    static final int COUNT = 25;
    static final int LENGTHS = 29;

    private final Bytes bytes;
    private final ByteBuffer view;
    private final int count;

    private BatchCommand(Bytes bytes, ByteBuffer view, int count) {
        this.bytes = bytes;
        this.view = view;
        this.count = count;
    }

    /// Encodes `batch`. [#stamp] sets the time in the array.
    static byte[] encode(Batch batch) {
        long size = LENGTHS + 4L * batch.size();
        for (Bytes value : batch.values()) {
            size += value.length();
        }
        byte[] array = new byte[Math.toIntExact(size)];
        ByteBuffer target = ByteBuffer.wrap(array);
        target.put(VERSION)
                .putLong(batch.sequence().producer())
                .putLong(batch.sequence().sequence())
                .putLong(0)
                .putInt(batch.size());
        for (Bytes value : batch.values()) {
            target.putInt(value.length());
        }
        int at = target.position();
        for (Bytes value : batch.values()) {
            value.copyTo(array, at);
            at += value.length();
        }
        return array;
    }

    /// Sets the time of an encoded command.
    static void stamp(byte[] command, long timeNanos) {
        ByteBuffer.wrap(command).putLong(TIME, timeNanos);
    }

    /// Decodes a command. The values share its array.
    public static BatchCommand decode(Bytes command) {
        if (command.length() > LENGTHS && command.byteAt(0) == PACKED) {
            ByteBuffer header = command.asByteBuffer();
            return new BatchCommand(command, header, header.getInt(COUNT));
        }
        if (command.isEmpty() || command.byteAt(0) != VERSION) {
            throw new CorruptLogException(
                    "a command of version %s; only version %s can be read"
                            .formatted(command.isEmpty() ? "?" : command.byteAt(0), VERSION));
        }
        ByteBuffer view = command.asByteBuffer();
        int count = command.length() < LENGTHS ? 0 : view.getInt(COUNT);
        if (count <= 0 || count > (command.length() - LENGTHS) / 4) {
            throw new CorruptLogException(
                    "a command of %s bytes cannot hold %s values"
                            .formatted(command.length(), count));
        }
        requireLengths(view, count);
        return new BatchCommand(command, view, count);
    }

    private static void requireLengths(ByteBuffer view, int count) {
        long expected = LENGTHS + 4L * count;
        boolean isValid = true;
        for (int i = 0; i < count; i++) {
            int length = view.getInt(LENGTHS + 4 * i);
            isValid &= length >= 0;
            expected += length;
        }
        if (!isValid || expected != view.limit()) {
            throw new CorruptLogException(
                    "a command of %s bytes, but its %s values make it %s bytes"
                            .formatted(view.limit(), count, expected));
        }
    }

    /// The number of values.
    int count() {
        return count;
    }

    /// When the values were appended, in nanoseconds since 1970.
    public long timeNanos() {
        return view.getLong(TIME);
    }

    /// The batch's producer and sequence.
    ProducerSequence sequence() {
        return new ProducerSequence(view.getLong(PRODUCER), view.getLong(SEQUENCE));
    }

    /// All values.
    public List<Bytes> values() {
        Bytes[] values = new Bytes[count];
        Values each = new Values();
        for (int i = 0; i < count; i++) {
            values[i] = each.next();
        }
        return List.of(values);
    }

    /// The values that start at the zero-based index `from`.
    public Values valuesFrom(int from) {
        Values values = new Values();
        values.skip(from);
        return values;
    }

    /// Iterates over the values. Not thread-safe.
    public final class Values {

        private int index;
        private int at = LENGTHS + 4 * count;

        private void skip(int values) {
            for (; index < values; index++) {
                at += view.getInt(LENGTHS + 4 * index);
            }
        }

        public boolean hasNext() {
            return index < count;
        }

        public Bytes next() {
            int length = view.getInt(LENGTHS + 4 * index);
            Bytes value = bytes.slice(at, length);
            index++;
            at += length;
            return value;
        }
    }
}
