package proglog.named;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import proglog.Batch;
import proglog.Bytes;

/// What a Kafka producer says about a batch. It is stored as the condition of the first envelope.
/// Immutable.
///
/// @param producer from [Topics#newProducerId]; negative if the batch may be stored twice
/// @param epoch grows when the producer begins to count anew
/// @param sequence the producer's number of the first record, from 0 on; 0 follows 2³¹ − 1
/// @param latest the greatest timestamp in the batch
public record Stamp(long producer, short epoch, int sequence, long latest) {

    private static final int BYTES = Long.BYTES + Short.BYTES + Integer.BYTES + Long.BYTES;

    /// The batch of `envelopes`, which have no condition, with this stamp.
    public Batch on(List<Bytes> envelopes) {
        ByteBuffer content =
                ByteBuffer.allocate(BYTES)
                        .putLong(producer)
                        .putShort(epoch)
                        .putInt(sequence)
                        .putLong(latest);
        List<Bytes> stamped = new ArrayList<>(envelopes);
        stamped.set(0, Conditions.with(Bytes.wrap(content.array()), envelopes.getFirst()));
        return Batch.of(stamped);
    }

    static Optional<Stamp> in(Bytes envelope) {
        return Conditions.in(envelope, BYTES)
                .map(Bytes::asByteBuffer)
                .map(in -> new Stamp(in.getLong(), in.getShort(), in.getInt(), in.getLong()));
    }
}
