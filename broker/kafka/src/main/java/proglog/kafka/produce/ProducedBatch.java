package proglog.kafka.produce;

import java.nio.ByteBuffer;
import java.util.function.LongFunction;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ProduceRequest;
import org.jspecify.annotations.Nullable;
import proglog.grpc.RejectedException;
import proglog.kafka.network.MemoryPool;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.topics.partition.KafkaBatch;

/// A producer's batch whose header and checksum are valid. The methods throw an `ApiException` for
/// invalid input. Not thread-safe.
final class ProducedBatch {

    // Validation up to this weight never yields its carrier thread, so only a few run at once.
    private static final long USUAL_WEIGHT = 4 << 20;

    // Enough for the largest record and the largest Snappy block.
    private static final long MOST_MEMORY = 40 << 20;

    private final ByteBuffer bytes;
    private final boolean isCompressed;

    private ProducedBatch(ByteBuffer bytes, boolean isCompressed) {
        this.bytes = bytes;
        this.isCompressed = isCompressed;
    }

    static ProducedBatch of(@Nullable BaseRecords sent, short version) {
        if (!(sent instanceof MemoryRecords records)) {
            throw invalid("the request contains no records");
        }
        ProduceRequest.validateRecords(version, records);
        DefaultRecordBatch batch = (DefaultRecordBatch) records.firstBatch();
        batch.ensureValid();
        if (batch.isControlBatch()) {
            throw invalid("only a broker may write a control batch");
        }
        if (batch.isTransactional() && !batch.hasProducerId()) {
            throw invalid("a transactional batch needs a producer id");
        }
        int count = batch.countOrNull();
        if (count <= 0
                || batch.lastOffset() - batch.baseOffset() + 1 != count
                || batch.sizeInBytes() != records.sizeInBytes()) {
            throw invalid("the batch's header does not match its records");
        }
        if (batch.hasProducerId() && (batch.baseSequence() < 0 || batch.producerEpoch() < 0)) {
            throw invalid("the batch has a producer id, but no sequence number or epoch");
        }
        if (batch.sizeInBytes() > Limits.BATCH_BYTES) {
            throw Errors.MESSAGE_TOO_LARGE.exception(
                    "a batch is limited to %s bytes on the wire; lower batch.size, or split the value"
                            .formatted(Limits.BATCH_BYTES));
        }
        return new ProducedBatch(records.buffer(), batch.isCompressed());
    }

    /// The batch, whose records may be read once [#validate] has checked their lengths.
    DefaultRecordBatch batch() {
        return (DefaultRecordBatch) MemoryRecords.readableRecords(bytes.duplicate()).firstBatch();
    }

    private static ApiException invalid(String reason) {
        return Errors.INVALID_RECORD.exception(reason);
    }

    /// Checks the records up to a weight, as `Partition.validate` does.
    interface Validator {
        KafkaBatch validate(ByteBuffer sent, long maxWeight);
    }

    /// Validates the records. If the batch is unusually large when decompressed, the method first
    /// reserves `memory`.
    ///
    /// @param maxBytes the topic's limit, beyond which no memory helps
    KafkaBatch validate(Validator validator, long maxBytes, LongFunction<MemoryPool.Share> memory) {
        try {
            return validateUpTo(isCompressed ? USUAL_WEIGHT : KafkaBatch.MAX_WEIGHT, validator);
        } catch (RecordTooLargeException tooLarge) {
            if (bytes.remaining() > maxBytes) {
                throw tooLarge;
            }
            try (var _ = memory.apply(MOST_MEMORY)) {
                return validateUpTo(KafkaBatch.MAX_WEIGHT, validator);
            }
        }
    }

    private KafkaBatch validateUpTo(long weight, Validator validator) {
        try {
            return validator.validate(bytes, weight);
        } catch (RejectedException rejected) {
            throw KafkaErrors.ofRejection(rejected).orElseThrow().exception(rejected.getMessage());
        }
    }
}
