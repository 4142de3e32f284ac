package proglog.oracle;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/// A producer's batch, as a story tells it.
///
/// @param producer -1 unless the producer is idempotent
/// @param timestamps one for each record
/// @param keyless the index of a record without a key, or -1
record Batch(
        long producer,
        int epoch,
        int sequence,
        CompressionType codec,
        List<Long> timestamps,
        int keyless,
        int valueBytes,
        Flaw flaw) {

    /// What is wrong with a batch.
    enum Flaw {
        NONE,
        CHECKSUM,
        TRUNCATED,
        NO_BYTES,
        TWO_BATCHES,
        OLD_FORMAT,
        BASE_OFFSET,
        TOO_FEW_RECORDS,
        NO_RECORDS,
        LAST_OFFSET,
        MAX_TIMESTAMP,
        NO_SEQUENCE,
        CONTROL,
        APPEND_TIME,
        GARBAGE
    }

    // File positions in a batch's header.
    private static final int CRC = 17;
    private static final int ATTRIBUTES = 21;
    private static final int LAST_OFFSET_DELTA = 23;
    private static final int FIRST_TIMESTAMP = 27;
    private static final int MAX_TIMESTAMP = 35;
    private static final int PRODUCER = 43;
    private static final int EPOCH = 51;
    private static final int SEQUENCE = 53;
    private static final int COUNT = 57;
    private static final int RECORDS = 61;

    boolean isBefore1970() {
        return timestamps.getFirst() < RecordBatch.NO_TIMESTAMP;
    }

    /// Whether a broker that has stored `other` takes this batch for a retry of it.
    boolean repeats(Batch other) {
        return producer >= 0
                && producer == other.producer
                && epoch == other.epoch
                && sequence == other.sequence
                && timestamps.size() == other.timestamps.size();
    }

    MemoryRecords encode() {
        ByteBuffer bytes = valid();
        int count = timestamps.size();
        return MemoryRecords.readableRecords(
                switch (flaw) {
                    case NONE -> bytes;
                    case CHECKSUM -> bytes.putInt(CRC, ~bytes.getInt(CRC));
                    case TRUNCATED -> bytes.limit(bytes.limit() - 3);
                    case NO_BYTES -> bytes.limit(0);
                    case TWO_BATCHES ->
                            ByteBuffer.allocate(2 * bytes.limit()).put(valid()).put(bytes).flip();
                    case OLD_FORMAT ->
                            MemoryRecords.withRecords(
                                            RecordBatch.MAGIC_VALUE_V1,
                                            Compression.NONE,
                                            new SimpleRecord(1000, new byte[60]))
                                    .buffer();
                    case BASE_OFFSET -> bytes.putLong(0, 7);
                    case TOO_FEW_RECORDS ->
                            signed(bytes.putInt(COUNT, count + 1).putInt(LAST_OFFSET_DELTA, count));
                    case NO_RECORDS -> signed(bytes.putInt(COUNT, 0).putInt(LAST_OFFSET_DELTA, -1));
                    case LAST_OFFSET -> signed(bytes.putInt(LAST_OFFSET_DELTA, count));
                    case MAX_TIMESTAMP -> signed(bytes.putLong(MAX_TIMESTAMP, 5));
                    case NO_SEQUENCE ->
                            signed(
                                    bytes.putLong(PRODUCER, 9)
                                            .putShort(EPOCH, (short) 0)
                                            .putInt(SEQUENCE, -1));
                    case CONTROL -> withAttribute(bytes, 0x20);
                    case APPEND_TIME -> withAttribute(bytes, 0x08);
                    case GARBAGE -> signed(bytes.putInt(RECORDS, 0x01010101));
                });
    }

    // Kafka's builder rejects negative timestamps, so they are put in afterwards.
    private ByteBuffer valid() {
        SimpleRecord[] records =
                IntStream.range(0, timestamps.size())
                        .mapToObj(this::record)
                        .toArray(SimpleRecord[]::new);
        ByteBuffer bytes =
                MemoryRecords.withRecords(Compression.of(codec).build(), records).buffer();
        bytes.duplicate()
                .position(FIRST_TIMESTAMP)
                .putLong(timestamps.getFirst())
                .putLong(Collections.max(timestamps))
                .putLong(producer)
                .putShort((short) epoch)
                .putInt(sequence);
        return signed(bytes);
    }

    private SimpleRecord record(int index) {
        return new SimpleRecord(
                timestamps.get(index) - Collections.min(timestamps),
                index == keyless ? null : Utils.utf8("key " + index),
                valueBytes < 0 ? null : Utils.utf8("v".repeat(valueBytes)),
                index == 1 ? new Header[] {new RecordHeader("h", null)} : new Header[0]);
    }

    private static ByteBuffer withAttribute(ByteBuffer bytes, int bit) {
        return signed(bytes.putShort(ATTRIBUTES, (short) (bytes.getShort(ATTRIBUTES) | bit)));
    }

    private static ByteBuffer signed(ByteBuffer bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.slice(ATTRIBUTES, bytes.limit() - ATTRIBUTES));
        return bytes.putInt(CRC, (int) checksum.getValue());
    }
}
