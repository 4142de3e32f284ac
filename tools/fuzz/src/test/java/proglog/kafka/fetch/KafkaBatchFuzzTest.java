package proglog.kafka.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import proglog.LogRecord;
import proglog.grpc.RejectedException;
import proglog.topics.partition.KafkaBatch;

/// Any bytes behind a sound header are refused with one of Kafka's errors, or else a consumer gets
/// the records that Kafka's own reader finds in them.
final class KafkaBatchFuzzTest {

    private static final int BASE_TIMESTAMP = 27; // its place in the header

    @FuzzTest(maxDuration = "2m")
    void storesRecordsOrRefusesThem(FuzzedDataProvider data) {
        CompressionType type = data.pickValue(CompressionType.values());
        int count = data.consumeInt(1, 3);
        byte[] body = data.consumeRemainingAsBytes();
        int size = DefaultRecordBatch.RECORD_BATCH_OVERHEAD + body.length;
        ByteBuffer bytes =
                ByteBuffer.allocate(size).put(DefaultRecordBatch.RECORD_BATCH_OVERHEAD, body);
        DefaultRecordBatch.writeHeader(
                bytes,
                0,
                count - 1,
                size,
                RecordBatch.MAGIC_VALUE_V2,
                type,
                TimestampType.CREATE_TIME,
                0,
                0,
                -1,
                (short) -1,
                -1,
                false,
                false,
                false,
                -1,
                count);
        bytes.putLong(BASE_TIMESTAMP, -1_000_000_000_000L); // so most batches become envelopes
        MemoryRecords sent = MemoryRecords.readableRecords(bytes.clear());
        KafkaBatch batch;
        List<LogRecord> stored = new ArrayList<>();
        try {
            batch = KafkaBatch.validate(sent.buffer(), 1 << 20);
            batch.toBatch()
                    .values()
                    .forEach(value ->
                            stored.add(new LogRecord(stored.size(), Instant.EPOCH, value)));
        } catch (RejectedException refused) {
            return; // the producer is told
        }
        ByteBuffer fetched =
                batch.isStoredAsSent()
                        ? stored.getFirst().value().asByteBuffer()
                        : Envelopes.encode(stored);
        assertEquals(all(sent), all(MemoryRecords.readableRecords(fetched)));
    }

    private static List<SimpleRecord> all(MemoryRecords batch) {
        List<SimpleRecord> records = new ArrayList<>();
        batch.records().forEach(record -> records.add(new SimpleRecord(record)));
        return records;
    }
}
