package proglog.kafkatest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Serializable;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// A record that a test sends to a [TestBroker], or has read from it. Text is in UTF-8, and a key,
/// a value or a header's value may be null. Immutable.
public final class TestRecord implements Serializable {

    private static final int UNKNOWN = -1;

    private final byte @Nullable [] key;
    private final byte @Nullable [] value;
    private final List<Map.Entry<String, byte @Nullable []>> headers;
    private final int partition;
    private final long offset;

    private TestRecord(
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<Map.Entry<String, byte @Nullable []>> headers,
            int partition,
            long offset) {
        this.key = key;
        this.value = value;
        this.headers = headers;
        this.partition = partition;
        this.offset = offset;
    }

    /// A record of texts.
    public static TestRecord of(@Nullable String key, @Nullable String value) {
        return ofBytes(bytes(key), bytes(value));
    }

    /// A record of any bytes.
    public static TestRecord ofBytes(byte @Nullable [] key, byte @Nullable [] value) {
        return new TestRecord(copy(key), copy(value), List.of(), UNKNOWN, UNKNOWN);
    }

    /// This record with one more header.
    public TestRecord withHeader(String name, @Nullable String text) {
        return withHeaderBytes(name, bytes(text));
    }

    /// The same with a header of any bytes.
    public TestRecord withHeaderBytes(String name, byte @Nullable [] bytes) {
        var all = new ArrayList<>(headers);
        all.add(new SimpleImmutableEntry<String, byte @Nullable []>(name, copy(bytes)));
        return new TestRecord(key, value, all, partition, offset);
    }

    /// This record, to be sent to the partition `number` whatever its key is.
    public TestRecord inPartition(int number) {
        if (number < 0) {
            throw new IllegalArgumentException("no partition has the number " + number);
        }
        return at(number, UNKNOWN);
    }

    TestRecord at(int storedIn, long storedAt) {
        return new TestRecord(key, value, headers, storedIn, storedAt);
    }

    /// The key as text.
    public @Nullable String key() {
        return text(key);
    }

    /// The value as text.
    public @Nullable String value() {
        return text(value);
    }

    /// The last header called `name`, as text; null if there is none.
    public @Nullable String header(String name) {
        return text(headerBytes(name));
    }

    /// A copy of the key.
    public byte @Nullable [] keyBytes() {
        return copy(key);
    }

    /// A copy of the value.
    public byte @Nullable [] valueBytes() {
        return copy(value);
    }

    /// A copy of the last header called `name`; null if there is none.
    public byte @Nullable [] headerBytes(String name) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).getKey().equals(name)) {
                return copy(headers.get(i).getValue());
            }
        }
        return null;
    }

    void forEachHeader(BiConsumer<String, byte @Nullable []> action) {
        headers.forEach(header -> action.accept(header.getKey(), header.getValue()));
    }

    /// The partition; -1 if the record was not read, and none was chosen.
    public int partition() {
        return partition;
    }

    /// The offset; -1 if the record was not read.
    public long offset() {
        return offset;
    }

    @Override
    public String toString() {
        return "%s=%s%s"
                .formatted(key(), value(), offset < 0 ? "" : " at " + partition + ":" + offset);
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }

    private static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, UTF_8);
    }

    private static byte @Nullable [] copy(byte @Nullable [] bytes) {
        return bytes == null ? null : bytes.clone();
    }
}
