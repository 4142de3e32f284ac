package proglog.consensus;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import proglog.Appender;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;

/// What a [LogExtension] needs of a valid [BatchCommand], without a pass over its values.
/// Immutable.
///
/// An extension may *pack* a batch: its one value then stands for many records, in a format that
/// only [LogExtension#unpack] reads. The engine must lend its log, and every node must read packed
/// batches.
///
/// ```text
///   | 5 | producer: 8 | sequence: 8 | time: 8 | number of records: 4 | the value |
/// ```
public final class BatchView {

    private final Bytes command;
    private final ByteBuffer view;

    private BatchView(Bytes command) {
        this.command = command;
        this.view = command.asByteBuffer();
    }

    /// The view of `command`; empty if that is no batch.
    public static Optional<BatchView> of(Bytes command) {
        byte kind = command.length() <= BatchCommand.LENGTHS ? 0 : command.byteAt(0);
        return kind == BatchCommand.VERSION || kind == BatchCommand.PACKED
                ? Optional.of(new BatchView(command))
                : Optional.empty();
    }

    /// A buffer for the value of a packed batch, whose array has room for the command's header.
    public static ByteBuffer allocatePacked(int length) {
        int start = BatchCommand.LENGTHS;
        return ByteBuffer.wrap(new byte[start + length], start, length).slice();
    }

    /// Begins to append `value`, which stands for so many `records`, and which the caller gives up.
    /// A buffer from [#allocatePacked] becomes the command without a copy. A retry encodes the
    /// value as a batch of one, which the extension packs.
    public static Appender.Begun beginPacked(
            Appender appender, ByteBuffer value, int records, Deadline deadline) {
        int start = BatchCommand.LENGTHS;
        int length = value.remaining();
        boolean hasRoom =
                value.arrayOffset() + value.position() == start
                        && value.array().length == start + length;
        byte[] command =
                hasRoom ? value.array() : allocatePacked(length).put(value.duplicate()).array();
        Arrays.fill(command, 0, start, (byte) 0); // no producer, and no time yet
        ByteBuffer.wrap(command).put(BatchCommand.PACKED).putInt(BatchCommand.COUNT, records);
        Batch batch = Batch.of(Bytes.wrap(command, start, length));
        return appender.beginEncoded(batch, command, deadline);
    }

    /// The whole command.
    public Bytes command() {
        return command;
    }

    /// Whether its one value stands for all its records.
    public boolean isPacked() {
        return command.byteAt(0) == BatchCommand.PACKED;
    }

    /// The number of its records.
    public int count() {
        return view.getInt(BatchCommand.COUNT);
    }

    /// When it was appended, in milliseconds since 1970.
    public long timeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(view.getLong(BatchCommand.TIME));
    }

    /// Its first value.
    public Bytes first() {
        int start = BatchCommand.LENGTHS;
        return isPacked()
                ? command.slice(start, command.length() - start)
                : command.slice(start + Integer.BYTES * count(), view.getInt(start));
    }

    /// The packed batch in which the one value of this batch stands for so many `records`.
    public BatchView pack(int records) {
        if (count() != 1 || records < 1) {
            throw new IllegalArgumentException(
                    "cannot encode %s values as %s records".formatted(count(), records));
        }
        Bytes value = first();
        byte[] packed = new byte[BatchCommand.LENGTHS + value.length()];
        command.copyTo(0, packed, 0, BatchCommand.COUNT);
        ByteBuffer.wrap(packed).put(BatchCommand.PACKED).putInt(BatchCommand.COUNT, records);
        value.copyTo(packed, BatchCommand.LENGTHS);
        return new BatchView(Bytes.wrap(packed));
    }
}
