package proglog.kafka.fetch;

import com.google.protobuf.CodedInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.LogRecord;
import proglog.loadbalance.Message;
import proglog.logs.v1.Envelope;

/// Gives Kafka's consumers the records that are stored as envelopes: those of our own clients, and
/// of earlier versions.
public final class Envelopes {

    private static final int TIMESTAMP = Envelope.TIMESTAMP_MILLIS_FIELD_NUMBER << 3;
    private static final int IS_APPEND_TIME = Envelope.IS_APPEND_TIME_FIELD_NUMBER << 3;
    private static final int OVERHEAD =
            DefaultRecord.MAX_RECORD_OVERHEAD + 3; // no key, value, headers

    private Envelopes() {}

    /// How many bytes `record` takes in a batch, at most.
    static int size(LogRecord record) {
        return record.value().length() + OVERHEAD;
    }

    /// `records`, which have the same [#appendTime], as one batch without compression.
    static ByteBuffer encode(List<LogRecord> records) {
        ByteBuffer batch =
                ByteBuffer.allocate(
                        DefaultRecordBatch.RECORD_BATCH_OVERHEAD
                                + records.stream().mapToInt(Envelopes::size).sum());
        long[] timestamps = records.stream().mapToLong(Envelopes::timestamp).toArray();
        LongSummaryStatistics range = Arrays.stream(timestamps).summaryStatistics();
        // Kafka's builder of batches rejects a timestamp before 1970, and so does a header.
        long baseTimestamp = range.getMin() < 0 ? 0 : timestamps[0];
        long baseOffset = records.getFirst().offset();
        var out =
                new DataOutputStream(
                        new ByteBufferOutputStream(
                                batch.position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD)));
        for (int i = 0; i < timestamps.length; i++) {
            write(out, records.get(i), baseOffset, timestamps[i] - baseTimestamp);
        }
        int bytes = batch.position();
        DefaultRecordBatch.writeHeader(
                batch.position(0),
                baseOffset,
                (int) (records.getLast().offset() - baseOffset),
                bytes,
                RecordBatch.CURRENT_MAGIC_VALUE,
                CompressionType.NONE,
                appendTime(records.getFirst()) == RecordBatch.NO_TIMESTAMP
                        ? TimestampType.CREATE_TIME
                        : TimestampType.LOG_APPEND_TIME,
                baseTimestamp,
                Math.max(range.getMax(), RecordBatch.NO_TIMESTAMP),
                RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE,
                /* isTransactional= */ false,
                /* isControlBatch= */ false,
                /* isDeleteHorizonSet= */ false,
                RecordBatch.NO_PARTITION_LEADER_EPOCH,
                records.size());
        return batch.slice(0, bytes);
    }

    private static void write(
            DataOutputStream out, LogRecord record, long baseOffset, long timestampDelta) {
        Message message = Message.ofEnvelope(record.value());
        Header[] headers = new Header[message.headers().size()];
        Arrays.setAll(headers, i -> header(message.headers().get(i)));
        try {
            DefaultRecord.writeTo(
                    out,
                    (int) (record.offset() - baseOffset),
                    timestampDelta,
                    shared(message.key().orElse(Bytes.NULL)),
                    shared(message.value()),
                    headers);
        } catch (IOException impossible) { // it writes to memory
            throw new UncheckedIOException(impossible);
        }
    }

    private static Header header(Map.Entry<String, Bytes> header) {
        return new RecordHeader(
                header.getKey(),
                header.getValue().isNull() ? null : header.getValue().toByteArray());
    }

    private static @Nullable ByteBuffer shared(Bytes bytes) {
        return bytes.isNull() ? null : bytes.shareWith(ByteBuffer::wrap);
    }

    /// The producer's time of `record`, or else that of its append.
    public static long timestamp(LogRecord record) {
        return number(record, TIMESTAMP, record.appendedAt().toEpochMilli());
    }

    /// The timestamp of `record` if its type is `LogAppendTime`, or else -1. A batch has only one.
    static long appendTime(LogRecord record) {
        return number(record, IS_APPEND_TIME, 0) == 0
                ? RecordBatch.NO_TIMESTAMP
                : timestamp(record);
    }

    private static long number(LogRecord record, int wantedTag, long otherwise) {
        CodedInputStream in = record.value().shareWith(CodedInputStream::newInstance);
        long number = otherwise;
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == wantedTag) {
                    number = in.readInt64();
                } else {
                    in.skipField(tag);
                }
            }
        } catch (IOException malformed) {
            throw new CorruptLogException(
                    "record %s is not an envelope".formatted(record.offset()), malformed);
        }
        return number;
    }
}
