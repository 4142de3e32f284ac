package proglog.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.BufferSupplier;
import proglog.named.Partition;

/// Checks the records in the batches of one request against the settings of their topics. A
/// rejection names the faulty records, so that a client can tell them from their neighbours. Not
/// thread-safe.
final class RecordRules {

    // The name of a record is far larger than a compressed record. Each batch may name one more.
    private static final int MAX_NAMED = 10_000;

    private int named;

    private record Fault(Errors error, String message) {}

    /// The timestamps that a topic accepts, both inclusive.
    private record Window(long earliest, long latest) {

        static Window of(Partition partition, long now) {
            if (partition.usesAppendTime()) {
                return new Window(Long.MIN_VALUE, Long.MAX_VALUE);
            }
            long before = partition.setting("message.timestamp.before.max.ms");
            long after = partition.setting("message.timestamp.after.max.ms");
            return new Window(
                    before == Long.MAX_VALUE ? Long.MIN_VALUE : now - before,
                    now + Math.min(after, Long.MAX_VALUE - now));
        }

        boolean excludes(long timestamp) {
            return timestamp != RecordBatch.NO_TIMESTAMP
                    && (timestamp < earliest || timestamp > latest);
        }
    }

    /// Rejects the well-formed `batch` if a record breaks a rule, and lists such records in
    /// `response`. It reads the records only if the header leaves a doubt.
    void check(
            DefaultRecordBatch batch,
            boolean hasOnlyKeyed,
            Partition partition,
            PartitionProduceResponse response) {
        boolean lacksKey = !hasOnlyKeyed && partition.isCompacted();
        Window window = Window.of(partition, System.currentTimeMillis());
        if (!lacksKey
                && window.earliest() == Long.MIN_VALUE
                && !window.excludes(batch.maxTimestamp())) {
            return;
        }
        List<BatchIndexAndErrorMessage> faulty = new ArrayList<>();
        Errors error = Errors.INVALID_RECORD;
        int count = 0;
        try (var records = batch.skipKeyValueIterator(BufferSupplier.NO_CACHING)) {
            for (int index = 0; records.hasNext(); index++) {
                Optional<Fault> fault = fault(records.next(), lacksKey, window);
                if (fault.isEmpty()) {
                    continue;
                }
                if (fault.get().error() == Errors.INVALID_TIMESTAMP) {
                    error = Errors.INVALID_TIMESTAMP;
                }
                if (count++ == 0 || named < MAX_NAMED) {
                    named++;
                    faulty.add(
                            new BatchIndexAndErrorMessage()
                                    .setBatchIndex(index)
                                    .setBatchIndexErrorMessage(fault.get().message()));
                }
            }
        }
        if (count > 0) {
            response.setRecordErrors(faulty).setLogStartOffset(partition.log().offsets().first());
            throw error.exception(
                    "the batch is rejected for %s of its %s records, first for record %s: %s"
                            .formatted(
                                    count,
                                    batch.countOrNull(),
                                    faulty.getFirst().batchIndex(),
                                    faulty.getFirst().batchIndexErrorMessage()));
        }
    }

    private static Optional<Fault> fault(Record record, boolean needsKey, Window window) {
        if (needsKey && !record.hasKey()) {
            return Optional.of(
                    new Fault(
                            Errors.INVALID_RECORD,
                            "the topic is compacted, so each record needs a key"));
        }
        if (window.excludes(record.timestamp())) {
            return Optional.of(
                    new Fault(
                            Errors.INVALID_TIMESTAMP,
                            record.timestamp() < window.earliest()
                                    ? "the timestamp "
                                            + record.timestamp()
                                            + " is further in the past than"
                                            + " message.timestamp.before.max.ms allows"
                                    : "the timestamp "
                                            + record.timestamp()
                                            + " is further in the future than"
                                            + " message.timestamp.after.max.ms allows"));
        }
        return Optional.empty();
    }
}
