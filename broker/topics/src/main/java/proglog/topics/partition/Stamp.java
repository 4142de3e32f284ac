package proglog.topics.partition;

import java.util.ArrayList;
import java.util.List;
import proglog.Batch;
import proglog.Bytes;

/// What a Kafka producer says about a batch. It is stored as the condition of the first envelope.
/// Immutable.
///
/// @param producer from `Transactions.newProducerId`; negative if the batch may be stored twice
/// @param epoch increases when the producer resets its sequence numbers
/// @param sequence the producer's number of the first record, from 0 on; 0 follows 2³¹ − 1
/// @param latest the greatest timestamp in the batch
public record Stamp(long producer, short epoch, int sequence, long latest) implements BatchHeader {

    /// Whether the same producer has numbered this batch after `other`.
    boolean isAfter(Stamp other) {
        int distance = (sequence - other.sequence) & Integer.MAX_VALUE;
        return epoch == other.epoch
                ? distance > 0 && distance < Integer.MAX_VALUE / 2
                : epoch > other.epoch;
    }

    /// The batch of `envelopes`, which have no condition, with this stamp.
    public Batch on(List<Bytes> envelopes) {
        List<Bytes> stamped = new ArrayList<>(envelopes);
        stamped.set(0, BatchHeader.Codec.prepend(this, envelopes.getFirst()));
        return Batch.of(stamped);
    }
}
