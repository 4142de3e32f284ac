package proglog.topics.partition;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// An idempotent producer that a partition remembers, with the sequence number and the offset of
/// its last record. Immutable.
public record ActiveProducer(long id, short epoch, int lastSequence, long lastOffset) {

    /// The producers that have appended most recently. They are read from a snapshot of
    /// `sequences`, which limits their number.
    static List<ActiveProducer> latestOf(Sequences sequences) {
        try {
            ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
            sequences.writeLatestTo(new DataOutputStream(snapshot));
            return read(ByteBuffer.wrap(snapshot.toByteArray()).position(Long.BYTES));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static List<ActiveProducer> read(ByteBuffer in) {
        Map<Long, ActiveProducer> found = new LinkedHashMap<>();
        for (int producers = in.getInt(); producers > 0; producers--) {
            long id = in.getLong();
            for (int batches = in.get(); batches > 0; batches--) {
                short epoch = in.getShort();
                int sequence = in.getInt();
                long first = in.getLong();
                long last = in.getLong() - 1;
                found.put(
                        id,
                        new ActiveProducer(
                                id,
                                epoch,
                                (int) (sequence + last - first) & Integer.MAX_VALUE,
                                last));
            }
        }
        return List.copyOf(found.values());
    }
}
