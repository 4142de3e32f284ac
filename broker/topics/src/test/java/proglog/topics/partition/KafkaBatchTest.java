package proglog.topics.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.BLOCKSIZE;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG.Bits;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.Bytes;
import proglog.loadbalance.Message;
import proglog.logs.v1.Envelope;

final class KafkaBatchTest {

    private static final List<Message> MESSAGES =
            List.of(
                    Message.of("value ".repeat(20_000)).withKey("key"),
                    Message.of(Bytes.NULL).withKey(""),
                    Message.of("").withHeader("a", Bytes.NULL).withHeader("a", ""));
    private static final List<SimpleRecord> RECORDS =
            List.of(
                    new SimpleRecord(2000, bytes("key"), bytes("value ".repeat(20_000))),
                    new SimpleRecord(1000, bytes(""), null),
                    new SimpleRecord(
                            RecordBatch.NO_TIMESTAMP,
                            null,
                            bytes(""),
                            new Header[] {
                                new RecordHeader("a", null), new RecordHeader("a", bytes(""))
                            }));

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static List<Bytes> stored(MemoryRecords sent) {
        return KafkaBatch.validate(sent.buffer(), KafkaBatch.MAX_WEIGHT).toBatch().values();
    }

    private static List<Bytes> envelopes(MemoryRecords sent) {
        return KafkaBatch.unpack(stored(sent).getFirst(), 0);
    }

    private static MemoryRecords batch(CompressionType type, int count, byte[] body) {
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
                2000,
                2000,
                -1,
                (short) -1,
                -1,
                false,
                false,
                false,
                -1,
                count);
        return MemoryRecords.readableRecords(bytes.clear());
    }

    private static byte[] body(MemoryRecords batch) {
        return Utils.toArray(batch.buffer().position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD));
    }

    private static MemoryRecords all(CompressionType type) {
        return MemoryRecords.withRecords(
                Compression.of(type).build(), RECORDS.toArray(SimpleRecord[]::new));
    }

    private static SimpleRecord[] zeros(int count, int bytes) {
        byte[] value = new byte[bytes];
        return IntStream.range(0, count)
                .mapToObj(number -> new SimpleRecord(number, null, value))
                .toArray(SimpleRecord[]::new);
    }

    @ParameterizedTest
    @EnumSource
    void isStoredAsItWasSentAndReadAsEnvelopes(CompressionType type) {
        List<Bytes> stored = stored(all(type));

        assertThat(stored).map(Bytes::asByteBuffer).containsExactly(all(type).buffer());
        assertThat(KafkaBatch.unpack(stored.getFirst(), 0))
                .map(Message::ofEnvelope)
                .isEqualTo(MESSAGES);
        assertThat(KafkaBatch.unpack(stored.getFirst(), 2))
                .map(Message::ofEnvelope)
                .containsExactly(MESSAGES.getLast());
    }

    @Test
    void isStoredAsEnvelopesIfItsRecordsAreMisnumbered() {
        byte[] one = body(MemoryRecords.withRecords(Compression.NONE, RECORDS.get(1)));
        byte[] twice = ByteBuffer.allocate(2 * one.length).put(one).put(one).array();

        assertThat(stored(batch(CompressionType.NONE, 2, twice)))
                .map(Message::ofEnvelope)
                .containsExactly(MESSAGES.get(1), MESSAGES.get(1));
    }

    @Test
    void correctsTheOffsetAndTheGreatestTimestampOfItsHeader() {
        MemoryRecords sent = all(CompressionType.LZ4);
        sent.batches().iterator().next().setMaxTimestamp(TimestampType.LOG_APPEND_TIME, 5);
        sent.batches().iterator().next().setLastOffset(Long.MAX_VALUE);

        assertThat(stored(sent))
                .map(Bytes::asByteBuffer)
                .containsExactly(all(CompressionType.LZ4).buffer());
    }

    @Test
    void readsSnappyWithoutItsFrames() throws IOException {
        byte[] block = org.xerial.snappy.Snappy.compress(body(all(CompressionType.NONE)));

        assertThat(envelopes(batch(CompressionType.SNAPPY, 3, block)))
                .map(Message::ofEnvelope)
                .isEqualTo(MESSAGES);
    }

    private static byte[] lz4(byte[] records, BLOCKSIZE blocks) throws IOException {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        try (var out =
                new LZ4FrameOutputStream(
                        frame,
                        blocks,
                        records.length,
                        Bits.BLOCK_INDEPENDENCE,
                        Bits.BLOCK_CHECKSUM,
                        Bits.CONTENT_SIZE,
                        Bits.CONTENT_CHECKSUM)) {
            out.write(records);
        }
        return frame.toByteArray();
    }

    @ParameterizedTest
    @EnumSource
    void readsLz4WithEveryOptionAndWithBlocksThatAreNotCompressed(BLOCKSIZE blocks)
            throws IOException {
        Random random = new Random(1);
        List<byte[]> values = new ArrayList<>();
        for (int bytes : new int[] {10, 70_000, 100_000, 300_000, 1, 200_000}) {
            values.add(new byte[bytes]);
            if (bytes != 300_000) {
                random.nextBytes(values.getLast());
            }
        }
        SimpleRecord[] records =
                values.stream().map(one -> new SimpleRecord(0, one)).toArray(SimpleRecord[]::new);
        byte[] frame = lz4(body(MemoryRecords.withRecords(Compression.NONE, records)), blocks);

        assertThat(envelopes(batch(CompressionType.LZ4, values.size(), frame)))
                .map(envelope -> Message.ofEnvelope(envelope).value())
                .isEqualTo(values.stream().map(Bytes::wrap).toList());
    }

    @Test
    void rejectsAFrameOfLz4WithAnyWrongOrMissingByte() throws IOException {
        byte[] record = body(MemoryRecords.withRecords(Compression.NONE, zeros(1, 100)));
        byte[] frame = lz4(record, BLOCKSIZE.SIZE_64KB);
        assertThat(stored(batch(CompressionType.LZ4, 1, frame))).hasSize(1);

        for (int i = 0; i < frame.length; i++) {
            byte[] changed = frame.clone();
            changed[i] ^= 1;
            for (byte[] wrong : List.of(changed, Arrays.copyOf(frame, i))) {
                assertThatThrownBy(() -> stored(batch(CompressionType.LZ4, 1, wrong)))
                        .hasFieldOrPropertyWithValue("reason", "INVALID_RECORD");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void stopsDecompressingAtItsLimit(CompressionType type) {
        assertThatThrownBy(() -> KafkaBatch.validate(all(type).buffer(), 100_000))
                .hasFieldOrPropertyWithValue("reason", "MESSAGE_TOO_LARGE");
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aHugeBatchIsOneEntryAndIsReadInSlices(CompressionType type) {
        MemoryRecords sent =
                MemoryRecords.withRecords(Compression.of(type).build(), zeros(30, 1 << 20));
        Bytes stored = stored(sent).getFirst();

        assertThat(KafkaBatch.unpack(stored, 0)).hasSize(8);
        assertThat(KafkaBatch.unpack(stored, 28))
                .map(one -> Envelope.parseFrom(one.asByteBuffer()).getTimestampMillis())
                .containsExactly(28L, 29L);
    }

    @Test
    void rejectsARecordThatNoEnvelopeHolds() {
        MemoryRecords sent =
                MemoryRecords.withRecords(
                        Compression.zstd().build(), zeros(1, KafkaRecordReader.RECORD_BYTES - 20));

        assertThatThrownBy(() -> stored(sent)).hasMessageContaining("a record 16777216");
    }

    @Test
    void believesNoLength() {
        byte[] twoGigabytes = {-2, -1, -1, -1, 7, 0};
        assertThatThrownBy(() -> stored(batch(CompressionType.NONE, 1, twoGigabytes)))
                .hasFieldOrPropertyWithValue("reason", "MESSAGE_TOO_LARGE");
        // No block of Snappy can expand that far.
        assertThatThrownBy(() -> stored(batch(CompressionType.SNAPPY, 1, twoGigabytes)))
                .hasFieldOrPropertyWithValue("reason", "INVALID_RECORD");
        byte[] valueBeyondItsRecord = {12, 0, 0, 0, 1, 2, 7, 0};
        assertThatThrownBy(() -> stored(batch(CompressionType.NONE, 1, valueBeyondItsRecord)))
                .hasFieldOrPropertyWithValue("reason", "INVALID_RECORD");
    }

    @Test
    void rejectsAHugeBlockOfSnappy() throws IOException {
        byte[] block = org.xerial.snappy.Snappy.compress(new byte[25 << 20]);

        assertThatThrownBy(() -> stored(batch(CompressionType.SNAPPY, 1, block)))
                .hasFieldOrPropertyWithValue("reason", "MESSAGE_TOO_LARGE")
                .hasMessageContaining("a block of Snappy may have");
    }

    @ParameterizedTest
    @EnumSource
    void rejectsAWrongCount(CompressionType type) {
        for (int count : new int[] {2, 4}) {
            assertThatThrownBy(() -> stored(batch(type, count, body(all(type)))))
                    .hasFieldOrPropertyWithValue("reason", "INVALID_RECORD");
        }
    }

    @Test
    void rejectsARecordThatIsAllHeaders() {
        Header[] headers = new Header[KafkaRecordReader.HEADERS + 1];
        Arrays.fill(headers, new RecordHeader("", null));
        MemoryRecords sent =
                MemoryRecords.withRecords(
                        Compression.NONE, new SimpleRecord(0, null, bytes(""), headers));

        assertThatThrownBy(() -> stored(sent)).hasMessageContaining("may have 10000 headers");
    }

    @Test
    void knowsItsSizeAndWhetherARecordLacksAKey() {
        var keyed = MemoryRecords.withRecords(Compression.gzip().build(), RECORDS.getFirst());
        var mixed =
                MemoryRecords.withRecords(Compression.NONE, RECORDS.getLast(), RECORDS.getFirst());
        KafkaBatch batch = KafkaBatch.validate(keyed.buffer(), KafkaBatch.MAX_WEIGHT);

        assertThat(batch.size()).isEqualTo(keyed.sizeInBytes());
        assertThat(batch.hasOnlyKeyed()).isTrue();
        assertThat(KafkaBatch.validate(mixed.buffer(), KafkaBatch.MAX_WEIGHT).hasOnlyKeyed())
                .isFalse();
    }
}
