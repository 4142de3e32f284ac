package proglog.topics.partition;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.consensus.RaftLogReader;

/// Collects the records of one block of a [CompactedPart], and decodes a block. Not thread-safe.
///
/// ```text
///   block:  | 0xC0 | size of the records: 4 | the records, compressed with LZ4 |
///   record: | offset delta | append time delta | tombstone's time | length | envelope |
/// ```
///
/// The numeric fields of a record are varints. The surviving records come from many batches, and
/// are compressed together, whichever codecs their producers used.
public final class CompactedBlock {

    private static final byte KIND = (byte) 0xC0;
    private static final int HEADER_BYTES = 1 + Integer.BYTES;
    private static final int FULL_BYTES = 128 << 10;
    private static final int RECORD_OVERHEAD = 40; // at most
    private static final LZ4Factory LZ4 = LZ4Factory.fastestInstance();

    private final List<Survivor> records = new ArrayList<>();
    private int bytes;

    /// A record that compaction has kept.
    ///
    /// @param tombstoneMillis for a tombstone, the time at which a cleaning first saw it; for any
    ///   other record, [#NO_TOMBSTONE]
    public record Survivor(LogRecord record, long tombstoneMillis) {
        static final long NO_TOMBSTONE = Long.MAX_VALUE;
    }

    /// Adds a copy of `survivor`, whose value may be a slice of a large batch.
    void add(Survivor survivor) {
        LogRecord record = survivor.record();
        records.add(
                new Survivor(
                        new LogRecord(
                                record.offset(),
                                record.appendedAt(),
                                Bytes.wrap(record.value().toByteArray())),
                        survivor.tombstoneMillis()));
        bytes += RECORD_OVERHEAD + record.value().length();
    }

    boolean isEmpty() {
        return records.isEmpty();
    }

    boolean isFull() {
        return bytes >= FULL_BYTES;
    }

    LogRecord first() {
        return records.getFirst().record();
    }

    Bytes encode() throws IOException {
        byte[] plain = new byte[bytes];
        CodedOutputStream out = CodedOutputStream.newInstance(plain);
        long offset = 0;
        long nanos = 0;
        for (Survivor survivor : records) {
            LogRecord record = survivor.record();
            long time = RaftLogReader.nanos(record.appendedAt());
            out.writeUInt64NoTag(record.offset() - offset);
            out.writeUInt64NoTag(time - nanos);
            out.writeUInt64NoTag(Survivor.NO_TOMBSTONE - survivor.tombstoneMillis());
            out.writeBytesNoTag(record.value().shareWith(UnsafeByteOperations::unsafeWrap));
            offset = record.offset();
            nanos = time;
        }
        int size = out.getTotalBytesWritten();
        byte[] block = new byte[HEADER_BYTES + LZ4.fastCompressor().maxCompressedLength(size)];
        ByteBuffer.wrap(block).put(KIND).putInt(size);
        return Bytes.wrap(
                block,
                0,
                HEADER_BYTES + LZ4.fastCompressor().compress(plain, 0, size, block, HEADER_BYTES));
    }

    /// Decodes `block`, whose checksum the caller has verified. Fails if the bytes are not a block.
    public static List<Survivor> decode(Bytes block) throws IOException {
        int size =
                block.length() > HEADER_BYTES && block.byteAt(0) == KIND
                        ? block.asByteBuffer().getInt(1)
                        : 0;
        if (size <= 0 || size > 2 * KafkaRecordReader.RECORD_BYTES) {
            throw new IOException("expected a block of compacted records, found none");
        }
        byte[] plain;
        try {
            plain =
                    block.shareWith((array, from, length) ->
                            LZ4.safeDecompressor()
                                    .decompress(
                                            array,
                                            from + HEADER_BYTES,
                                            length - HEADER_BYTES,
                                            size));
        } catch (LZ4Exception failure) {
            throw new IOException("a block cannot be decompressed", failure);
        }
        CodedInputStream in = CodedInputStream.newInstance(plain);
        List<Survivor> records = new ArrayList<>();
        for (long offset = 0, nanos = 0; !in.isAtEnd(); ) {
            offset += in.readUInt64();
            nanos += in.readUInt64();
            long tombstoneMillis = Survivor.NO_TOMBSTONE - in.readUInt64();
            int length = in.readUInt32();
            in.skipRawBytes(length);
            Bytes envelope = Bytes.wrap(plain, in.getTotalBytesRead() - length, length);
            records.add(
                    new Survivor(
                            new LogRecord(offset, Instant.ofEpochSecond(0, nanos), envelope),
                            tombstoneMillis));
        }
        return records;
    }
}
