package proglog.storage;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.Arrays;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.ProducerSequence;

/// Some records of one append and their checksum: the unit that is written, checked and indexed.
/// Immutable.
///
/// ```
///  0        4          8              16     24       32      36     40         48         56
/// ┌────────┬──────────┬──────────────┬──────┬────────┬───────┬──────┬──────────┬──────────┬─────────┐
/// │ length │ checksum │ first offset │ time │ synced │ count │ more │ producer │ sequence │ records │
/// └────────┴──────────┴──────────────┴──────┴────────┴───────┴──────┴──────────┴──────────┴─────────┘
///                      └──────────────────────────── length bytes ────────────────────────────────┘
/// ```
///
/// All numbers are big-endian. A record is its length (4 bytes) and its value.
///
/// - `checksum` is computed by [Checksum].
/// - `time` is the append time in milliseconds since 1970.
/// - `synced` is the position up to which the file was synced before this frame was written. It
///   distinguishes corruption from a torn write (see [TornWriteCheck]).
/// - `more` is the number of records of the same batch in later frames. A batch is complete with
///   the frame in which `more` is 0.
///
/// A frame without records is a sync marker: it only records the position up to which the file is
/// synced.
public final class Frame {

    // Where each field begins. The length is at 0.
    static final int CHECKSUM_AT = 4;
    static final int FIRST_OFFSET_AT = 8;
    static final int TIME_AT = 16;
    static final int SYNCED_AT = 24;
    static final int COUNT_AT = 32;
    static final int MORE_AT = 36;
    static final int PRODUCER_AT = 40;
    static final int SEQUENCE_AT = 48;

    static final int HEADER_BYTES = 8;
    public static final int OVERHEAD_BYTES = 56;
    static final int RECORD_OVERHEAD_BYTES = 4;

    /// Records are added to a frame until it reaches this size. A read loads the whole frame.
    static final int TARGET_BYTES = 4096;

    static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] bytes;
    private final int at;
    private final long position;
    private final Instant time;

    /// The frame at `bytes[at]`, whose file position is `position`. The frame must be complete.
    Frame(byte[] bytes, int at, long position) {
        this.bytes = bytes;
        this.at = at;
        this.position = position;
        this.time = Instant.ofEpochMilli((long) LONG.get(bytes, at + TIME_AT));
    }

    /// The number of bytes after the checksum of the frame at `bytes[at]`.
    static int length(byte[] bytes, int at) {
        return (int) INT.get(bytes, at);
    }

    static int storedChecksum(byte[] bytes, int at) {
        return (int) INT.get(bytes, at + CHECKSUM_AT);
    }

    public static long firstOffset(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at + FIRST_OFFSET_AT);
    }

    static long synced(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at + SYNCED_AT);
    }

    public long position() {
        return position;
    }

    /// Where the next frame begins.
    public long end() {
        return position + HEADER_BYTES + length(bytes, at);
    }

    public long firstOffset() {
        return firstOffset(bytes, at);
    }

    /// The offset after the last record.
    public long nextOffset() {
        return firstOffset() + count();
    }

    public Instant time() {
        return time;
    }

    /// The position up to which the file was synced before this frame was written.
    public long synced() {
        return synced(bytes, at);
    }

    public int count() {
        return (int) INT.get(bytes, at + COUNT_AT);
    }

    /// Whether the batch continues in the next frame.
    public boolean hasMore() {
        return (int) INT.get(bytes, at + MORE_AT) > 0;
    }

    public ProducerSequence sequence() {
        long producer = (long) LONG.get(bytes, at + PRODUCER_AT);
        return producer == 0
                ? ProducerSequence.NONE
                : new ProducerSequence(producer, (long) LONG.get(bytes, at + SEQUENCE_AT));
    }

    /// Where the first record begins in the array. [#after] finds the following records.
    public int firstRecord() {
        return at + OVERHEAD_BYTES;
    }

    /// Where the record after the one at `record` begins in the array.
    public int after(int record) {
        return record + RECORD_OVERHEAD_BYTES + (int) INT.get(bytes, record);
    }

    /// The value of the record at `record` in the array, sharing the array.
    Bytes value(int record) {
        return Bytes.wrap(bytes, record + RECORD_OVERHEAD_BYTES, (int) INT.get(bytes, record));
    }

    /// The record at `record` in the array, sharing the array.
    public LogRecord record(int record, long offset) {
        return new LogRecord(offset, time, value(record));
    }

    /// Where the record with this offset begins in the array. The offset after the last record is
    /// valid, too.
    int find(long offset) {
        int record = firstRecord();
        for (long i = firstOffset(); i < offset; i++) {
            record = after(record);
        }
        return record;
    }

    /// Whether the number and the lengths of the records match the length of the frame.
    public boolean isFilled() {
        int end = at + HEADER_BYTES + length(bytes, at);
        int record = firstRecord();
        for (int i = 0; i < count(); i++) {
            int room = end - record - RECORD_OVERHEAD_BYTES;
            if (room < 0
                    || (int) INT.get(bytes, record) < 0
                    || (int) INT.get(bytes, record) > room) {
                return false;
            }
            record = after(record);
        }
        return count() >= 0 && record == end;
    }

    /// The stored checksum, which was verified.
    public int checksum() {
        return storedChecksum(bytes, at);
    }

    /// A copy with only the records below `offset`, which ends the batch. A shortened batch loses
    /// its producer sequence, so that a retry of the whole batch is not mistaken for a duplicate.
    byte[] cutBefore(long offset, Checksum checksum) {
        byte[] cut = Arrays.copyOfRange(bytes, at, find(offset));
        INT.set(cut, 0, cut.length - HEADER_BYTES);
        INT.set(cut, COUNT_AT, (int) (offset - firstOffset()));
        INT.set(cut, MORE_AT, 0);
        if (hasMore() || offset < nextOffset()) {
            LONG.set(cut, PRODUCER_AT, 0L);
            LONG.set(cut, SEQUENCE_AT, 0L);
        }
        INT.set(cut, CHECKSUM_AT, checksum.of(cut, 0));
        return cut;
    }
}
