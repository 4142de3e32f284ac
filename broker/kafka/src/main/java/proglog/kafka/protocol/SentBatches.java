package proglog.kafka.protocol;

import java.util.Optional;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/// Looks at the records of a Produce request before they are validated.
public final class SentBatches {

    private SentBatches() {}

    /// The first batch of what a producer has `sent`, if it has a whole header with a producer id.
    public static Optional<DefaultRecordBatch> idempotent(@Nullable BaseRecords sent) {
        try {
            return sent instanceof MemoryRecords records
                            && records.firstBatch() instanceof DefaultRecordBatch batch
                            && batch.sizeInBytes() >= DefaultRecordBatch.RECORD_BATCH_OVERHEAD
                            && batch.hasProducerId()
                    ? Optional.of(batch)
                    : Optional.empty();
        } catch (CorruptRecordException _) {
            return Optional.empty(); // the validation rejects it
        }
    }
}
