package proglog.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.logs.v1.Envelope;
import proglog.named.KafkaBatch;

final class ProducedBatchTest {

    private final MemoryPool pool = new MemoryPool(1 << 20);
    private final List<Long> taken = new ArrayList<>();

    private List<Bytes> stored(MemoryRecords sent, boolean allNodesReadIt) {
        return ProducedBatch.of(sent, (short) 9)
                .validate(
                        (bytes, weight) -> KafkaBatch.validate(bytes, weight, allNodesReadIt),
                        Long.MAX_VALUE,
                        bytes -> {
                            taken.add(bytes);
                            return pool.open(this, this, true);
                        })
                .toBatch()
                .values();
    }

    private static MemoryRecords zeros(int bytes) {
        return MemoryRecords.withRecords(
                Compression.zstd().build(), new SimpleRecord(new byte[bytes]));
    }

    @Test
    void takesMemoryOnlyToCheckAnUnusuallyLargeBatch() {
        assertThat(stored(zeros(1 << 20), true)).hasSize(1);
        assertThat(taken).isEmpty();

        assertThat(stored(zeros(5 << 20), true)).hasSize(1);
        assertThat(taken).hasSize(1);
    }

    @Test
    void rejectsAWrongChecksum() {
        MemoryRecords corrupt = zeros(10);
        corrupt.buffer().put(DefaultRecordBatch.RECORD_BATCH_OVERHEAD, (byte) 0);

        assertThatThrownBy(() -> stored(corrupt, true)).isInstanceOf(CorruptRecordException.class);
    }

    @Test
    void rejectsABatchWithGaps() {
        var sent =
                MemoryRecords.builder(
                        ByteBuffer.allocate(100), Compression.NONE, TimestampType.CREATE_TIME, 0);
        sent.appendWithOffset(5, new SimpleRecord(new byte[1]));

        assertThatThrownBy(() -> stored(sent.build(), true))
                .isInstanceOf(InvalidRecordException.class);
    }

    @Test
    void aConsumerGetsFromEnvelopesWhatTheProducerHasSent() {
        Header[] headers = {new RecordHeader("a", null), new RecordHeader("a", new byte[0])};
        SimpleRecord[] sent = {
            new SimpleRecord(2000, new byte[] {1}, new byte[] {2}),
            new SimpleRecord(1000, new byte[0], null),
            new SimpleRecord(RecordBatch.NO_TIMESTAMP, null, new byte[0], headers)
        };
        List<LogRecord> records = new ArrayList<>();
        stored(MemoryRecords.withRecords(Compression.NONE, sent), false)
                .forEach(value -> records.add(new LogRecord(records.size(), Instant.EPOCH, value)));

        MemoryRecords fetched = MemoryRecords.readableRecords(Envelopes.encode(records));

        fetched.firstBatch().ensureValid();
        assertThat(fetched.records()).map(SimpleRecord::new).containsExactly(sent);
    }

    @Test
    void storesTimestampsBefore1970AsEnvelopesWhichEveryVersionReads() {
        List<Long> timestamps = List.of(-86_400_001L, 7L, -1L, Long.MIN_VALUE);
        List<LogRecord> records = new ArrayList<>();
        for (long timestamp : timestamps) { // Kafka's builder rejects them
            Bytes envelope =
                    Bytes.wrap(
                            Envelope.newBuilder()
                                    .setTimestampMillis(timestamp)
                                    .build()
                                    .toByteArray());
            records.add(new LogRecord(records.size(), Instant.EPOCH, envelope));
        }
        MemoryRecords sent = MemoryRecords.readableRecords(Envelopes.encode(records));

        assertThat(sent.records()).map(one -> one.timestamp()).isEqualTo(timestamps);
        assertThat(sent.firstBatch().maxTimestamp()).isEqualTo(7);
        assertThat(stored(sent, true))
                .map(value -> Envelope.parseFrom(value.asByteBuffer()).getTimestampMillis())
                .isEqualTo(timestamps);
    }
}
