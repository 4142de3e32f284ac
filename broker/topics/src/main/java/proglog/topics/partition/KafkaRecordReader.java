package proglog.topics.partition;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.xerial.snappy.SnappyError;
import proglog.Bytes;
import proglog.grpc.RejectedException;
import proglog.logs.v1.Envelope;
import proglog.topics.catalogue.RejectionReason;

/// Decompresses and checks the records of a [KafkaBatch] in turn, in the memory of one record.
/// Kafka's own iterator would allocate whatever a length says. It throws a [RejectedException] for
/// what is wrong. Not thread-safe.
///
/// ```text
///   record: | length | attributes: 1 byte | time delta | offset delta | key | value | headers |
/// ```
///
/// Numbers are varints. Keys and values begin with a length, headers with their number.
final class KafkaRecordReader implements AutoCloseable {

    static final int RECORD_BYTES = 16 << 20;
    static final int HEADERS = 10_000;

    private static final long RECORD_WEIGHT = 64; // its objects, and the tags of its envelope
    private static final int HEADER_WEIGHT = 8;
    private static final int LENGTH_BYTES = 5;
    private static final int CHUNK_BYTES = 32 << 10;
    private static final int BOMB_BYTES = 1 << 20;

    private final KafkaHeader header;
    private final long limit;
    private final InputStream rest;
    private Optional<ByteBuffer> borrowed = Optional.empty(); // until it is closed
    private ByteBuffer window; // decompressed, and positioned after the current record
    private boolean isDrained;
    private boolean hasOnlyKeyed = true;
    private int keyAt; // of the current record, as the next two
    private long timestamp;
    private int offsetDelta;
    private long weight;

    /// Rejects `batch` once its records weigh more than `limit`.
    KafkaRecordReader(ByteBuffer batch, long limit) {
        this.header = new KafkaHeader(batch.slice());
        this.limit = limit;
        ByteBuffer body = batch.slice().position(KafkaHeader.BYTES).slice();
        try {
            this.isDrained = header.codec() == 0;
            this.rest =
                    isDrained
                            ? InputStream.nullInputStream()
                            : decompressed(header.codec(), body, limit);
            this.borrowed = isDrained ? Optional.empty() : Optional.of(Windows.borrow());
            this.window = borrowed.orElse(body);
        } catch (IOException | RuntimeException | LinkageError failure) {
            throw unreadable(failure);
        }
    }

    private static InputStream decompressed(int codec, ByteBuffer body, long limit)
            throws IOException {
        InputStream in = new ByteArrayInputStream(body.array(), body.arrayOffset(), body.limit());
        return switch (codec) {
            case 1 -> new GZIPInputStream(in, CHUNK_BYTES);
            case 2 -> new SnappyBlocks(body, limit);
            case 3 -> new Lz4Blocks(body);
            case 4 -> new ZstdInputStreamNoFinalizer(in, RecyclingBufferPool.INSTANCE);
            default -> throw new IOException("an unknown codec");
        };
    }

    /// Moves to the next record, which the batch must have.
    void next() {
        try {
            fill(LENGTH_BYTES);
            int length = varint();
            if (length > RECORD_BYTES || weight + length > limit) {
                throw KafkaBatch.tooLarge();
            }
            fill(length);
            long own = check(length);
            weight += own;
            if (own > RECORD_BYTES) {
                throw KafkaBatch.tooLarge();
            }
        } catch (BufferUnderflowException _) {
            throw malformed();
        }
    }

    // Returns the weight of the record.
    private long check(int length) {
        int end = window.position() + length;
        window.get();
        timestamp = header.baseTimestamp() + varlong();
        offsetDelta = varint();
        keyAt = window.position();
        hasOnlyKeyed &= skipField(-1) >= 0;
        var _ = skipField(-1);
        int headers = varint();
        if (headers > HEADERS) { // a header takes two bytes here, and a hundred as an object
            throw RejectionReason.INVALID_RECORD.exception(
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
        return own;
    }

    // Returns its length, which is -1 for null.
    private int skipField(int shortest) {
        int length = varint();
        if (length < shortest || length > window.remaining()) {
            throw malformed();
        }
        window.position(window.position() + Math.max(0, length));
        return length;
    }

    // Decompresses until `bytes` bytes are buffered, or the input ends.
    private void fill(int bytes) {
        if (isDrained || window.remaining() >= bytes) {
            return;
        }
        window =
                bytes <= window.capacity()
                        ? window.compact()
                        : ByteBuffer.allocate(bytes + Windows.BYTES).put(window);
        try {
            while (window.position() < bytes && !isDrained) {
                int count = rest.read(window.array(), window.position(), window.remaining());
                isDrained = count < 0;
                window.position(window.position() + Math.max(0, count));
            }
            window.flip();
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
                    ? RejectionReason.INVALID_RECORD.exception(
                            "the batch has more records than its header says")
                    : KafkaBatch.tooLarge();
        }
    }

    long timestamp() {
        return timestamp;
    }

    /// Whether each record so far has a key.
    boolean hasOnlyKeyed() {
        return hasOnlyKeyed;
    }

    int offsetDelta() {
        return offsetDelta;
    }

    /// The most memory that the records so far take as envelopes.
    long weight() {
        return weight;
    }

    /// The key of the current record, which is valid until the next one.
    Optional<Bytes> key() {
        int end = window.position();
        window.position(keyAt);
        int length = varint();
        int start = window.arrayOffset() + window.position();
        window.position(end);
        return length < 0
                ? Optional.empty()
                : Optional.of(Bytes.wrap(window.array(), start, length));
    }

    /// The current record as a `logs.v1.Envelope`.
    Bytes envelope() {
        window.position(keyAt);
        Envelope.Builder envelope = Envelope.newBuilder().setTimestampMillis(timestamp);
        if (header.hasAppendTime()) {
            envelope.setTimestampMillis(header.greatestTimestamp()).setIsAppendTime(true);
        }
        field().ifPresent(envelope::setKey);
        field().ifPresent(envelope::setValue);
        for (int left = varint(); left > 0; left--) {
            var stored = envelope.addHeadersBuilder().setName(field().orElseThrow().toStringUtf8());
            field().ifPresent(stored::setValue);
        }
        return Bytes.wrap(envelope.build().toByteArray());
    }

    private Optional<ByteString> field() {
        int length = skipField(-1);
        return length < 0
                ? Optional.empty()
                : Optional.of(
                        UnsafeByteOperations.unsafeWrap(
                                window.array(),
                                window.arrayOffset() + window.position() - length,
                                length));
    }

    private int varint() {
        return CodedInputStream.decodeZigZag32((int) unsigned(Integer.SIZE));
    }

    private long varlong() {
        return CodedInputStream.decodeZigZag64(unsigned(Long.SIZE));
    }

    private long unsigned(int bits) {
        long value = 0;
        for (int shift = 0; shift < bits; shift += 7) {
            byte next = window.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw malformed();
    }

    private static RejectedException malformed() {
        return RejectionReason.INVALID_RECORD.exception("a record is malformed");
    }

    private static RejectedException unreadable(Throwable failure) {
        if (failure instanceof RejectedException rejection) {
            return rejection;
        }
        return failure instanceof LinkageError || failure instanceof SnappyError
                ? RejectionReason.UNSUPPORTED_COMPRESSION_TYPE.exception(
                        "the node's library for the codec does not load; its java.io.tmpdir must"
                                + " allow programs: "
                                + failure)
                : RejectionReason.INVALID_RECORD.exception("the batch cannot be decompressed");
    }

    @Override
    public void close() {
        borrowed.ifPresent(Windows::release);
        borrowed = Optional.empty();
        try {
            rest.close();
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }
}
