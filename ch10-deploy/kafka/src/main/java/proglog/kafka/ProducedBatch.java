package proglog.kafka;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.utils.BufferSupplier;
import org.apache.kafka.common.utils.ByteUtils;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyError;
import proglog.Batch;
import proglog.Bytes;
import proglog.logs.v1.Envelope;
import proglog.named.Stamp;

/// A batch that a producer has sent, whose header and checksum are right. Immutable.
///
/// Kafka's own iterator and its stream for Snappy allocate whatever a length in the batch says. So
/// this class unpacks the records first, within a limit, and lets the library read them then. Its
/// methods throw an `ApiException` for what is wrong.
final class ProducedBatch {

    private static final Logger logger = LoggerFactory.getLogger(ProducedBatch.class);
    static final int BYTES_OF_A_RECORD = 64; // in objects

    private static final int RECORDS_AT_ONCE = 200_000;
    private static final int SNAPPY_BLOCK_BYTES = 24 << 20;
    private static final int USUAL_RATIO = 8;
    private static final int USUAL_BYTES = 256 * 1024;
    private static final long SNAPPY_MAGIC = 0x82534E4150505900L; // of a stream of blocks
    private static final int SNAPPY_HEADER_BYTES = 16;

    private final DefaultRecordBatch header;
    private final ByteBuffer body;

    private ProducedBatch(DefaultRecordBatch header, ByteBuffer body) {
        this.header = header;
        this.body = body;
    }

    static ProducedBatch of(@Nullable BaseRecords sent, short version) {
        if (!(sent instanceof MemoryRecords records)) {
            throw invalid("there are no records");
        }
        ProduceRequest.validateRecords(version, records);
        DefaultRecordBatch batch = (DefaultRecordBatch) records.firstBatch();
        batch.ensureValid();
        if (batch.isTransactional() || batch.isControlBatch()) {
            throw KafkaErrors.transaction();
        }
        int count = batch.countOrNull();
        if (count <= 0
                || batch.lastOffset() - batch.baseOffset() + 1 != count
                || batch.sizeInBytes() != records.sizeInBytes()) {
            throw invalid("the batch's header does not fit its records");
        }
        if (batch.hasProducerId() && (batch.baseSequence() < 0 || batch.producerEpoch() < 0)) {
            throw invalid("the batch has a producer, but no sequence or epoch");
        }
        if (batch.sizeInBytes() > Limits.BATCH_BYTES) {
            throw tooLarge();
        }
        return new ProducedBatch(
                batch, records.buffer().position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD).slice());
    }

    static ApiException tooLarge() {
        return Errors.MESSAGE_TOO_LARGE.exception(
                ("a batch may have %s bytes as it is sent and %s decompressed, and a record %s;"
                                + " lower batch.size, or split the value")
                        .formatted(Limits.BATCH_BYTES, Limits.UNPACKED_BYTES, Limits.RECORD_BYTES));
    }

    private static ApiException invalid(String reason) {
        return Errors.INVALID_RECORD.exception(reason);
    }

    static ApiException surplus() {
        return invalid("the batch has more records than its header says");
    }

    int count() {
        return header.countOrNull();
    }

    /// The limits with which to call [#unpack], until it succeeds. Beyond them, [BatchParts] reads
    /// the batch.
    List<Integer> sizesToTry() {
        if (count() > RECORDS_AT_ONCE) {
            return List.of();
        }
        int usual = USUAL_BYTES + USUAL_RATIO * body.remaining();
        if (!header.isCompressed()) {
            return List.of(body.remaining());
        }
        return usual < Limits.BATCH_BYTES
                ? List.of(usual, Limits.BATCH_BYTES)
                : List.of(Limits.BATCH_BYTES);
    }

    /// What records of so many bytes take until they are committed: as envelopes and as a command.
    long memory(int bytes) {
        return 2L * bytes + (long) BYTES_OF_A_RECORD * header.countOrNull();
    }

    /// The bytes of its records; empty if they are more than `limit`.
    Optional<ByteBuffer> unpack(int limit) {
        try {
            return switch (header.compressionType()) {
                case NONE -> Optional.of(body.duplicate());
                case SNAPPY -> unpackSnappy(limit);
                default -> unpackStream(limit);
            };
        } catch (IOException | RuntimeException | SnappyError | LinkageError failure) {
            throw unreadable(failure);
        }
    }

    /// The refusal for a `failure` of its codec.
    ApiException unreadable(Throwable failure) {
        Throwable cause = failure instanceof KafkaException ? failure.getCause() : failure;
        if (cause instanceof LinkageError || cause instanceof SnappyError) {
            logger.debug("a codec does not load", cause);
            return Errors.UNSUPPORTED_COMPRESSION_TYPE.exception(
                    "the node's library for %s does not load; its java.io.tmpdir must allow programs: %s"
                            .formatted(header.compressionType(), cause));
        }
        return invalid("the batch cannot be unpacked");
    }

    /// The bytes of its records, however many they are.
    InputStream unpacked() {
        if (header.compressionType() != CompressionType.SNAPPY) {
            return header.recordInputStream(BufferSupplier.NO_CACHING);
        }
        ByteBuffer blocks = body.duplicate();
        return new InputStream() {
            private ByteBuffer block = ByteBuffer.allocate(0);

            private boolean hasMore() throws IOException {
                while (!block.hasRemaining() && blocks.hasRemaining()) {
                    block = unpackBlock(snappyBlock(blocks));
                }
                return block.hasRemaining();
            }

            @Override
            public int read() throws IOException {
                return hasMore() ? Byte.toUnsignedInt(block.get()) : -1;
            }

            @Override
            public int read(byte[] target, int at, int most) throws IOException {
                if (!hasMore()) {
                    return -1;
                }
                int count = Math.min(most, block.remaining());
                block.get(target, at, count);
                return count;
            }
        };
    }

    private static ByteBuffer unpackBlock(ByteBuffer block) throws IOException {
        int size = Snappy.uncompressedLength(block.array(), block.arrayOffset(), block.limit());
        if (size < 0 || size > SNAPPY_BLOCK_BYTES) {
            throw Errors.MESSAGE_TOO_LARGE.exception(
                    "a block of Snappy may have %s bytes decompressed; lower batch.size"
                            .formatted(SNAPPY_BLOCK_BYTES));
        }
        byte[] bytes = new byte[size];
        Snappy.uncompress(block.array(), block.arrayOffset(), block.limit(), bytes, 0);
        return ByteBuffer.wrap(bytes);
    }

    private Optional<ByteBuffer> unpackStream(int limit) throws IOException {
        try (InputStream in = header.recordInputStream(BufferSupplier.NO_CACHING)) {
            byte[] records = in.readNBytes(limit);
            return in.read() < 0 ? Optional.of(ByteBuffer.wrap(records)) : Optional.empty();
        }
    }

    private Optional<ByteBuffer> unpackSnappy(int limit) throws IOException {
        long size = 0;
        for (ByteBuffer blocks = body.duplicate(); blocks.hasRemaining(); ) {
            ByteBuffer block = snappyBlock(blocks);
            size +=
                    Integer.toUnsignedLong(
                            Snappy.uncompressedLength(
                                    block.array(), block.arrayOffset(), block.limit()));
        }
        if (size > limit) {
            return Optional.empty();
        }
        byte[] records = new byte[(int) size];
        int at = 0;
        for (ByteBuffer blocks = body.duplicate(); blocks.hasRemaining(); ) {
            ByteBuffer block = snappyBlock(blocks);
            at += Snappy.uncompress(block.array(), block.arrayOffset(), block.limit(), records, at);
        }
        return Optional.of(ByteBuffer.wrap(records));
    }

    // Java sends a header and blocks with a length each, librdkafka one bare block.
    private static ByteBuffer snappyBlock(ByteBuffer blocks) {
        boolean isFramed =
                blocks.limit() > SNAPPY_HEADER_BYTES && blocks.getLong(0) == SNAPPY_MAGIC;
        if (isFramed && blocks.position() == 0) {
            blocks.position(SNAPPY_HEADER_BYTES);
        }
        int length = isFramed ? blocks.getInt() : blocks.remaining();
        ByteBuffer block = blocks.slice(blocks.position(), length);
        blocks.position(blocks.position() + length);
        return block;
    }

    /// The batch for a log, from what [#unpack] has returned.
    Batch toEnvelopes(ByteBuffer records) {
        List<Bytes> envelopes = new ArrayList<>(header.countOrNull());
        long latest = RecordBatch.NO_TIMESTAMP;
        for (int left = count(); left > 0; left--) {
            DefaultRecord record = next(records);
            latest = Math.max(latest, record.timestamp());
            envelopes.add(envelope(record));
        }
        if (records.hasRemaining()) {
            throw surplus();
        }
        return stamp(0, latest).on(envelopes);
    }

    /// The stamp of its records from the one at `index` on.
    Stamp stamp(int index, long latest) {
        int first = header.baseSequence();
        return new Stamp(
                header.producerId(),
                header.producerEpoch(),
                first < 0 ? first : DefaultRecordBatch.incrementSequence(first, index),
                latest);
    }

    /// Reads and checks the next of its unpacked `records`.
    DefaultRecord next(ByteBuffer records) {
        try {
            requireFewHeaders(records);
            DefaultRecord record =
                    DefaultRecord.readFrom(
                            records, 0, header.baseTimestamp(), RecordBatch.NO_SEQUENCE, null);
            if (record.timestamp() < RecordBatch.NO_TIMESTAMP) {
                throw Errors.INVALID_TIMESTAMP.exception(
                        "a timestamp is negative; use one from 1970 on");
            }
            return record;
        } catch (BufferUnderflowException | IllegalArgumentException _) {
            throw invalid("a record is malformed");
        }
    }

    // A header takes two bytes in a record, and a hundred as an object.
    private static void requireFewHeaders(ByteBuffer records) {
        int start = records.position();
        if (ByteUtils.readVarint(records) > 2 * Limits.HEADERS_OF_A_RECORD) {
            records.get(); // the attributes, then the time and the offset
            ByteUtils.readVarlong(records);
            ByteUtils.readVarint(records);
            Utils.readBytes(records, ByteUtils.readVarint(records)); // the key, then the value
            Utils.readBytes(records, ByteUtils.readVarint(records));
            if (ByteUtils.readVarint(records) > Limits.HEADERS_OF_A_RECORD) {
                throw invalid(
                        "a record may have %s headers; put the rest into its value"
                                .formatted(Limits.HEADERS_OF_A_RECORD));
            }
        }
        records.position(start);
    }

    static Bytes envelope(DefaultRecord record) {
        Envelope.Builder envelope = Envelope.newBuilder().setTimestampMillis(record.timestamp());
        if (record.hasValue()) {
            envelope.setValue(shared(record.value()));
        }
        if (record.hasKey()) {
            envelope.setKey(shared(record.key()));
        }
        for (Header header : record.headers()) {
            var stored = envelope.addHeadersBuilder().setName(header.key());
            if (header.value() != null) {
                stored.setValue(UnsafeByteOperations.unsafeWrap(header.value()));
            }
        }
        return Bytes.wrap(envelope.build().toByteArray());
    }

    private static ByteString shared(ByteBuffer bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes);
    }
}
