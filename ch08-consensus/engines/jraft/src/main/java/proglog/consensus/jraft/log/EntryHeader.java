package proglog.consensus.jraft.log;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;

/// The header in front of an entry's payload. Immutable.
///
/// An entry is one record of a [proglog.storage.SegmentedLog]: its index is the record's offset,
/// and its header and payload are the record's value.
///
/// ```
///  0         1      2         6      14             22           30              38
/// ┌─────────┬──────┬─────────┬──────┬──────────────┬────────────┬───────────────┬─────────┐
/// │ version │ kind │ records │ term │ first offset │ time       │ configuration │ payload │
/// └─────────┴──────┴─────────┴──────┴──────────────┴────────────┴───────────────┴─────────┘
/// ```
///
/// All numbers are big-endian. There is no checksum, since the log has one. Every node computes the
/// same header from the payload and the entries before.
///
/// @param kind the kind of entry
/// @param records the number of its records
/// @param term the term in which it was proposed
/// @param firstOffset the number of records in all entries before it
/// @param timeNanos when its records were appended, never earlier than those of the entries before;
///   without records, the time of the entry before, or 0
/// @param configuration the index of the latest configuration before this entry, or 0. So the last
///   entry leads to all configurations, without reading the log
public record EntryHeader(
        EntryKind kind,
        int records,
        long term,
        long firstOffset,
        long timeNanos,
        long configuration) {

    static final int BYTES = 38;

    private static final byte VERSION = 1;
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /// One past the offset of its last record.
    public long nextOffset() {
        return firstOffset + records;
    }

    /// Writes the header into the first [#BYTES] bytes of `target`.
    void encode(byte[] target) {
        target[0] = VERSION;
        target[1] = (byte) kind.code();
        INT.set(target, 2, records);
        LONG.set(target, 6, term);
        LONG.set(target, 14, firstOffset);
        LONG.set(target, 22, timeNanos);
        LONG.set(target, 30, configuration);
    }

    /// Decodes the header of the entry at `index`, with which `value` begins.
    public static EntryHeader decode(long index, Bytes value) {
        if (value.length() < BYTES) {
            throw new CorruptLogException(
                    "entry %s: expected a header of %s bytes, found %s bytes"
                            .formatted(index, BYTES, value.length()));
        }
        byte[] bytes = new byte[BYTES];
        value.copyTo(0, bytes, 0, BYTES);
        if (bytes[0] != VERSION) {
            throw new LogUnavailableException(
                    "entry %s is of version %s, this program reads version %s"
                            .formatted(index, bytes[0], VERSION));
        }
        int kind = bytes[1];
        if (kind < EntryKind.NO_OP.code() || kind > EntryKind.CONFIGURATION.code()) {
            throw new CorruptLogException(
                    "entry %s: expected a kind from 1 to 3, found %s".formatted(index, kind));
        }
        return new EntryHeader(
                EntryKind.of(kind),
                (int) INT.get(bytes, 2),
                (long) LONG.get(bytes, 6),
                (long) LONG.get(bytes, 14),
                (long) LONG.get(bytes, 22),
                (long) LONG.get(bytes, 30));
    }
}
