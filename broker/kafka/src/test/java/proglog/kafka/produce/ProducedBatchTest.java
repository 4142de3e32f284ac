package proglog.kafka.produce;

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
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.kafka.fetch.Fetched;
import proglog.kafka.network.MemoryPool;
import proglog.kafka.protocol.KafkaErrors;
import proglog.logs.v1.Envelope;
import proglog.topics.partition.KafkaBatch;

final class ProducedBatchTest {

    private final MemoryPool pool = new MemoryPool(1 << 20);
    private final List<Long> taken = new ArrayList<>();

    private List<Bytes> stored(MemoryRecords sent) {
        return ProducedBatch.of(sent, (short) 9)
                .validate(
                        KafkaBatch::validate,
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
        assertThat(stored(zeros(1 << 20))).hasSize(1);
        assertThat(taken).isEmpty();

        assertThat(stored(zeros(5 << 20))).hasSize(1);
        assertThat(taken).hasSize(1);
    }

    @Test
    void rejectsAWrongChecksum() {
        MemoryRecords corrupt = zeros(10);
        corrupt.buffer().put(DefaultRecordBatch.RECORD_BATCH_OVERHEAD, (byte) 0);

        assertThatThrownBy(() -> stored(corrupt)).isInstanceOf(CorruptRecordException.class);
    }

    @Test
    void rejectsAControlBatchAsInvalid() {
        var marker =
                MemoryRecords.withEndTransactionMarker(
                        7, (short) 0, new EndTransactionMarker(ControlRecordType.COMMIT, 0));

        assertThat(KafkaErrors.ofPartition(() -> ProducedBatch.of(marker, (short) 9)).error())
                .isEqualTo(Errors.INVALID_RECORD);
    }

    @Test
    void rejectsABatchWithGaps() {
        var sent =
                MemoryRecords.builder(
                        ByteBuffer.allocate(100), Compression.NONE, TimestampType.CREATE_TIME, 0);
        sent.appendWithOffset(5, new SimpleRecord(new byte[1]));

        assertThatThrownBy(() -> stored(sent.build())).isInstanceOf(InvalidRecordException.class);
    }

    @Test
    void aConsumerGetsFromEnvelopesWhatTheProducerHasSent() {
        Header[] headers = {new RecordHeader("a", null), new RecordHeader("a", new byte[0])};
        MemoryRecords sent =
                MemoryRecords.withRecords(
                        Compression.NONE,
                        new SimpleRecord(2010, new byte[] {1}, new byte[] {2}),
                        new SimpleRecord(1010, new byte[0], null),
                        new SimpleRecord(9, null, new byte[0], headers),
                        new SimpleRecord(0, null, new byte[0]));
        // Kafka's builder rejects a timestamp before 1970, so the base timestamp is lowered now.
        sent.buffer().putLong(27, 2000);
        sent.batches().iterator().next().setMaxTimestamp(TimestampType.CREATE_TIME, 2000);
        List<SimpleRecord> expected = new ArrayList<>();
        sent.records().forEach(record -> expected.add(new SimpleRecord(record)));
        assertThat(expected)
                .map(SimpleRecord::timestamp)
                .containsExactly(2000L, 1000L, RecordBatch.NO_TIMESTAMP, -10L);
        List<LogRecord> records = new ArrayList<>();
        stored(sent)
                .forEach(value -> records.add(new LogRecord(records.size(), Instant.EPOCH, value)));

        MemoryRecords fetched = Fetched.ofEnvelopes(records);

        fetched.firstBatch().ensureValid();
        assertThat(fetched.records()).map(SimpleRecord::new).isEqualTo(expected);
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
        MemoryRecords sent = Fetched.ofEnvelopes(records);

        assertThat(sent.records()).map(one -> one.timestamp()).isEqualTo(timestamps);
        assertThat(sent.firstBatch().maxTimestamp()).isEqualTo(7);
        assertThat(stored(sent))
                .map(value -> Envelope.parseFrom(value.asByteBuffer()).getTimestampMillis())
                .isEqualTo(timestamps);
    }
}
