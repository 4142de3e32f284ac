package proglog.kafka.produce;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import proglog.kafka.protocol.Limits;
import proglog.topics.partition.KafkaBatch;
import proglog.topics.partition.Partition;

/// Gives a valid batch the `compression.type` of its topic. As in Kafka, a batch that has that
/// codec already stays as it is, whatever its level. Not thread-safe.
///
/// @param limit the maximum size of the result
/// @param memory the most that [#run] takes, and its result as a command and as an entry
record Recompression(DefaultRecordBatch sent, Compression codec, long limit, long memory) {

    // Higher levels take up to hundreds of megabytes outside of the heap, for each batch.
    private static final int MAX_ZSTD_LEVEL = 12;
    private static final int SLACK_BYTES = 1024; // for a header, and the frame of a codec
    private static final int YIELD_BYTES = 1 << 20;

    /// Empty if `sent`, which was validated as `valid`, can be stored as it is.
    static Optional<Recompression> of(
            DefaultRecordBatch sent, KafkaBatch valid, Partition partition) {
        return codec(partition)
                .filter(codec -> codec.type() != sent.compressionType() && valid.isStoredAsSent())
                .map(codec ->
                        new Recompression(
                                sent,
                                codec,
                                Math.min(partition.maxMessageBytes(), Limits.BATCH_BYTES),
                                3 * Math.min(valid.weight() + SLACK_BYTES, Limits.BATCH_BYTES)));
    }

    private static Optional<Compression> codec(Partition partition) {
        String type = partition.compressionType();
        return switch (type) {
            case "uncompressed" -> Optional.of(Compression.NONE);
            case "snappy" -> Optional.of(Compression.snappy().build());
            case "gzip" -> Optional.of(Compression.gzip().level(level(partition, type)).build());
            case "lz4" -> Optional.of(Compression.lz4().level(level(partition, type)).build());
            case "zstd" ->
                    Optional.of(
                            Compression.zstd()
                                    .level(Math.min(level(partition, type), MAX_ZSTD_LEVEL))
                                    .build());
            default -> Optional.empty();
        };
    }

    private static int level(Partition partition, String type) {
        return (int) partition.setting("compression." + type + ".level");
    }

    KafkaBatch run() {
        try (var records = sent.streamingIterator(BufferSupplier.NO_CACHING);
                MemoryRecordsBuilder builder = newBuilder()) {
            for (long offset = 0, bytes = 0; records.hasNext(); offset++) {
                Record record = records.next();
                builder.appendWithOffset(offset, record);
                requireFits(builder.buffer().position());
                bytes += record.sizeInBytes();
                if (bytes > YIELD_BYTES) {
                    bytes = 0;
                    letOthersRun();
                }
            }
            MemoryRecords result = builder.build();
            requireFits(result.sizeInBytes());
            return KafkaBatch.validate(result.buffer(), KafkaBatch.MAX_WEIGHT);
        }
    }

    private MemoryRecordsBuilder newBuilder() {
        return MemoryRecords.builder(
                ByteBuffer.allocate(sent.sizeInBytes()),
                RecordBatch.CURRENT_MAGIC_VALUE,
                codec,
                TimestampType.CREATE_TIME,
                0,
                RecordBatch.NO_TIMESTAMP,
                sent.producerId(),
                sent.producerEpoch(),
                sent.baseSequence(),
                sent.isTransactional(),
                RecordBatch.NO_PARTITION_LEADER_EPOCH);
    }

    private void requireFits(int bytes) {
        if (bytes > limit) {
            throw Errors.MESSAGE_TOO_LARGE.exception(
                    "with the topic's compression.type, the batch exceeds max.message.bytes, which is %s; lower batch.size"
                            .formatted(limit));
        }
    }

    // Virtual threads are not preempted, and other clients need a carrier.
    @SuppressWarnings("ThreadPriorityCheck") // a hint, on which nothing depends
    private static void letOthersRun() {
        Thread.yield();
    }
}
