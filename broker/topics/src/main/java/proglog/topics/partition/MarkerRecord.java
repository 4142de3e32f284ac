package proglog.topics.partition;

import java.nio.ByteBuffer;
import java.util.Optional;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.topics.v1.Marker;
import proglog.topics.v1.ProducerEpoch;

/// The record that ends a transaction in a partition. It takes an offset, as Kafka's control record
/// does. It is an envelope with nothing but the field `condition`, which only a node writes, and
/// whose length tells it from a [BatchHeader].
///
/// ```text
///   | 0x0A | 27 | kind: 1 | producer: 8 | epoch: 2 | transaction's number: 8 | decision's time: 8 |
/// ```
public final class MarkerRecord {

    private static final byte TAG = 0x0A; // field 1, with a length
    private static final byte FIELD_BYTES = 27;
    private static final int START = 2;

    private MarkerRecord() {}

    static Bytes envelope(Marker marker) {
        return Bytes.wrap(
                ByteBuffer.allocate(START + FIELD_BYTES)
                        .put(TAG)
                        .put(FIELD_BYTES)
                        .put((byte) marker.getKindValue())
                        .putLong(marker.getProducer().getId())
                        .putShort((short) marker.getProducer().getEpoch())
                        .putLong(marker.getNumber())
                        .putLong(marker.getMillis())
                        .array());
    }

    /// Whether `record`, whose value is an envelope, is a marker.
    public static boolean is(LogRecord record) {
        return is(record.value());
    }

    private static boolean is(Bytes value) {
        return value.length() == START + FIELD_BYTES
                && value.byteAt(0) == TAG
                && value.byteAt(1) == FIELD_BYTES;
    }

    /// The marker in the stored `value`, without its transactional id; empty for any other record.
    public static Optional<Marker> in(Bytes value) {
        if (!is(value)) {
            return Optional.empty();
        }
        ByteBuffer in = value.slice(START, FIELD_BYTES).asByteBuffer();
        return Optional.of(
                Marker.newBuilder()
                        .setKindValue(in.get())
                        .setProducer(
                                ProducerEpoch.newBuilder()
                                        .setId(in.getLong())
                                        .setEpoch(in.getShort()))
                        .setNumber(in.getLong())
                        .setMillis(in.getLong())
                        .build());
    }
}
