package proglog.consensus;

import java.util.Arrays;
import proglog.Batch;
import proglog.Bytes;
import proglog.ProducerSequence;

/// Batches and commands for tests.
public final class Commands {

    private Commands() {}

    public static Batch batch(String... values) {
        return Batch.of(Arrays.stream(values).map(Bytes::utf8).toList());
    }

    /// A batch of producer 7 with `sequence`.
    static Batch numbered(long sequence, String... values) {
        return numbered(7, sequence, values);
    }

    static Batch numbered(long producer, long sequence, String... values) {
        return new Batch(batch(values).values(), new ProducerSequence(producer, sequence));
    }

    public static Bytes command(Batch batch, long timeNanos) {
        byte[] command = BatchCommand.encode(batch);
        BatchCommand.stamp(command, timeNanos);
        return Bytes.wrap(command);
    }
}
