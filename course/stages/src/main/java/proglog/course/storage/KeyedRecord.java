package proglog.course.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Optional;

/// A record of a [KeyedLog], and its encoding as one value of a plain log.
///
/// ```text
///  0        8            12          13
/// ┌────────┬────────────┬───────────┬─────┬───────┐
/// │ offset │ key length │ has value │ key │ value │
/// └────────┴────────────┴───────────┴─────┴───────┘
/// ```
public record KeyedRecord(long offset, String key, Optional<String> value) {

    private static final int HEADER_BYTES = 13;

    /// The record that [#encode] turned into these bytes.
    public static KeyedRecord decode(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        long offset = buffer.getLong();
        byte[] key = new byte[buffer.getInt()];
        boolean hasValue = buffer.get() != 0;
        String value = UTF_8.decode(buffer.get(key)).toString();
        return new KeyedRecord(
                offset, new String(key, UTF_8), hasValue ? Optional.of(value) : Optional.empty());
    }

    public byte[] encode() {
        byte[] keyBytes = key.getBytes(UTF_8);
        byte[] valueBytes = value.orElse("").getBytes(UTF_8);
        ByteBuffer buffer = ByteBuffer.allocate(HEADER_BYTES + keyBytes.length + valueBytes.length);
        buffer.putLong(offset).putInt(keyBytes.length).put((byte) (isTombstone() ? 0 : 1));
        return buffer.put(keyBytes).put(valueBytes).array();
    }

    /// Whether this record deletes its key.
    public boolean isTombstone() {
        return value.isEmpty();
    }

    @Override
    public String toString() {
        return offset
                + ": "
                + key
                + value.map(text -> "=" + History.quoted(text)).orElse(" deleted");
    }
}
