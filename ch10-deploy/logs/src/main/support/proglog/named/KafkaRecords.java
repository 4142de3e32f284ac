package proglog.named;

import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.BufferSupplier;
import org.apache.kafka.common.utils.ByteUtils;
import org.xerial.snappy.SnappyError;
import proglog.Bytes;
import proglog.logs.v1.Envelope;

/// Decompresses and checks the records of a [KafkaBatch] in turn, in the memory of one record.
/// Kafka's own iterator would allocate whatever a length says. It throws an `ApiException` for what
/// is wrong. For one thread only.
///
/// ```text
///   record: | length | attributes: 1 byte | time delta | offset delta | key | value | headers |
/// ```
///
/// Numbers are varints. Keys and values begin with a length, headers with their number.
final class KafkaRecords implements AutoCloseable {

    static final int RECORD_BYTES = 16 << 20;
    static final int HEADERS = 10_000;

    private static final int RECORD_WEIGHT = 64; // its objects, and the tags of its envelope
    private static final int HEADER_WEIGHT = 8;
    private static final int LENGTH_BYTES = 5;
    private static final int CHUNK_BYTES = 32 << 10;
    private static final int BOMB_BYTES = 1 << 20;

    private final DefaultRecordBatch header;
    private final long limit;
    private final InputStream rest;
    private ByteBuffer window; // decompressed, and positioned after the current record
    private boolean isDrained;
    private int start; // of the current record, as the next two
    private long timestamp;
    private int offsetDelta;
    private long weight;

    /// Rejects `batch` once its records weigh more than `limit`.
    KafkaRecords(ByteBuffer batch, long limit) {
        this.header = KafkaBatch.header(batch);
        this.limit = limit;
        ByteBuffer body = batch.slice().position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD).slice();
        try {
            this.isDrained = !header.isCompressed();
            this.window = isDrained ? body : ByteBuffer.allocate(CHUNK_BYTES).limit(0);
            this.rest =
                    switch (header.compressionType()) {
                        case NONE -> InputStream.nullInputStream();
                        case SNAPPY -> new SnappyBlocks(body, limit);
                        default -> header.recordInputStream(BufferSupplier.NO_CACHING);
                    };
        } catch (RuntimeException | LinkageError failure) {
            throw unreadable(failure);
        }
    }

    /// Moves to the next record, which the batch must have.
    void next() {
        try {
            fill(LENGTH_BYTES);
            int length = ByteUtils.readVarint(window.mark());
            if (length > RECORD_BYTES || weight + length > limit) {
                throw KafkaBatch.tooLarge();
            }
            window.reset();
            fill(LENGTH_BYTES + length);
            long own = check();
            weight += own;
            if (own > RECORD_BYTES) {
                throw KafkaBatch.tooLarge();
            }
        } catch (BufferUnderflowException | IllegalArgumentException _) {
            throw malformed();
        }
    }

    // Returns the weight of the record.
    private long check() {
        start = window.position();
        int length = ByteUtils.readVarint(window);
        int end = window.position() + length;
        window.get();
        timestamp = header.baseTimestamp() + ByteUtils.readVarlong(window);
        offsetDelta = ByteUtils.readVarint(window);
        var _ = skipField(-1) + skipField(-1);
        int headers = ByteUtils.readVarint(window);
        if (headers > HEADERS) { // a header takes two bytes here, and a hundred as an object
            throw Errors.INVALID_RECORD.exception(
                    "a record may have %s headers; put the rest into its value".formatted(HEADERS));
        }
        long own = RECORD_WEIGHT + length;
        for (int left = headers; left > 0; left--) {
            own += HEADER_WEIGHT + 2L * skipField(0); // a byte that is no UTF-8 becomes three
            var _ = skipField(-1);
        }
        if (headers < 0 || window.position() != end) {
            throw malformed();
        }
        if (timestamp < RecordBatch.NO_TIMESTAMP) {
            throw Errors.INVALID_TIMESTAMP.exception(
                    "a timestamp is negative; use one from 1970 on");
        }
        return own;
    }

    // Returns its length, which is -1 for null.
    private int skipField(int shortest) {
        int length = ByteUtils.readVarint(window);
        if (length < shortest) {
            throw malformed();
        }
        window.position(window.position() + Math.max(0, length));
        return length;
    }

    // Decompresses until so many bytes remain, or all.
    private void fill(int bytes) {
        if (isDrained || window.remaining() >= bytes) {
            return;
        }
        window =
                bytes <= window.capacity()
                        ? window.compact()
                        : ByteBuffer.allocate(bytes + CHUNK_BYTES).put(window);
        try {
            int count = rest.readNBytes(window.array(), window.position(), window.remaining());
            isDrained = count < window.remaining();
            window.position(window.position() + count).flip();
        } catch (IOException | RuntimeException | SnappyError | LinkageError failure) {
            throw unreadable(failure);
        }
    }

    /// Fails if bytes follow the current record. It does not read a decompression bomb to its end.
    void requireEnd() {
        fill(1);
        if (window.hasRemaining()) {
            fill(BOMB_BYTES);
            throw isDrained
                    ? Errors.INVALID_RECORD.exception(
                            "the batch has more records than its header says")
                    : KafkaBatch.tooLarge();
        }
    }

    long timestamp() {
        return timestamp;
    }

    int offsetDelta() {
        return offsetDelta;
    }

    /// The most memory that the records so far take as envelopes.
    long weight() {
        return weight;
    }

    /// The current record as a `logs.v1.Envelope`.
    Bytes envelope() {
        DefaultRecord record =
                DefaultRecord.readFrom(
                        window.duplicate().position(start), 0, 0, RecordBatch.NO_SEQUENCE, null);
        Envelope.Builder envelope = Envelope.newBuilder().setTimestampMillis(timestamp);
        if (record.hasValue()) {
            envelope.setValue(UnsafeByteOperations.unsafeWrap(record.value()));
        }
        if (record.hasKey()) {
            envelope.setKey(UnsafeByteOperations.unsafeWrap(record.key()));
        }
        for (Header one : record.headers()) {
            var stored = envelope.addHeadersBuilder().setName(one.key());
            if (one.value() != null) {
                stored.setValue(UnsafeByteOperations.unsafeWrap(one.value()));
            }
        }
        return Bytes.wrap(envelope.build().toByteArray());
    }

    private static ApiException malformed() {
        return Errors.INVALID_RECORD.exception("a record is malformed");
    }

    private static ApiException unreadable(Throwable failure) {
        if (failure instanceof ApiException rejection) {
            return rejection;
        }
        Throwable cause = failure instanceof KafkaException ? failure.getCause() : failure;
        return cause instanceof LinkageError || cause instanceof SnappyError
                ? Errors.UNSUPPORTED_COMPRESSION_TYPE.exception(
                        "the node's library for the codec does not load; its java.io.tmpdir must"
                            + " allow programs: "
                                + cause)
                : Errors.INVALID_RECORD.exception("the batch cannot be decompressed");
    }

    @Override
    public void close() {
        try {
            rest.close();
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }
}
