package proglog.consensus;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import proglog.Bytes;

/// What a [LogExtension] needs of a valid [BatchCommand], without a pass over its values.
/// Immutable.
public final class BatchView {

    private final Bytes command;
    private final ByteBuffer view;

    private BatchView(Bytes command) {
        this.command = command;
        this.view = command.asByteBuffer();
    }

    /// The view of `command`; empty if that is no batch.
    public static Optional<BatchView> of(Bytes command) {
        return !command.isEmpty() && command.byteAt(0) == BatchCommand.VERSION
                ? Optional.of(new BatchView(command))
                : Optional.empty();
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
        return command.slice(
                BatchCommand.LENGTHS + Integer.BYTES * count(), view.getInt(BatchCommand.LENGTHS));
    }
}
