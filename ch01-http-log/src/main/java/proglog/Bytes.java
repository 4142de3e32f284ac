package proglog;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/// An immutable sequence of bytes, compared by content.
///
/// [#wrap] and [#slice] share their array instead of copying it. So a small slice keeps a large
/// array in memory; use [#copyOf] for bytes that are kept for a long time.
public final class Bytes {

    /// An empty sequence.
    public static final Bytes EMPTY = new Bytes(new byte[0], 0, 0);

    /// Represents a null value, which only the broker's partitions store. It behaves like an empty
    /// sequence and equals one; only [#isNull] distinguishes the two.
    public static final Bytes NULL = new Bytes(new byte[0], 0, 0);

    private static final int SHOWN = 32;

    private final byte[] array;
    private final int start;
    private final int length;

    private Bytes(byte[] array, int start, int length) {
        this.array = array;
        this.start = start;
        this.length = length;
    }

    /// A copy of `bytes`.
    public static Bytes copyOf(byte... bytes) {
        return new Bytes(bytes.clone(), 0, bytes.length);
    }

    /// The UTF-8 encoding of `text`.
    public static Bytes utf8(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Uses the array itself, not a copy. The caller must not write to it again.
    public static Bytes wrap(byte[] array) {
        return new Bytes(array, 0, array.length);
    }

    /// Uses a part of the array itself, not a copy. The caller must not write to the array again.
    public static Bytes wrap(byte[] array, int start, int length) {
        if ((start | length | (array.length - start - length)) < 0) {
            throw new IndexOutOfBoundsException(
                    "%s bytes from %s are outside an array of %s"
                            .formatted(length, start, array.length));
        }
        return new Bytes(array, start, length);
    }

    /// The number of bytes.
    public int length() {
        return length;
    }

    /// Whether there are no bytes.
    public boolean isEmpty() {
        return length == 0;
    }

    /// Whether this is [#NULL].
    @SuppressWarnings("ReferenceEquality") // nothing else tells it from an empty sequence
    public boolean isNull() {
        return this == NULL;
    }

    /// The byte at `index`, counted from 0.
    public byte byteAt(int index) {
        if (index < 0 || index >= length) {
            throw new IndexOutOfBoundsException(
                    "byte %s is outside [0, %s)".formatted(index, length));
        }
        return array[start + index];
    }

    /// The `count` bytes that start at `from`. The result shares the array.
    public Bytes slice(int from, int count) {
        if ((from | count | (length - from - count)) < 0) {
            throw new IndexOutOfBoundsException(
                    "%s bytes from %s are outside [0, %s)".formatted(count, from, length));
        }
        return new Bytes(array, start + from, count);
    }

    /// Copies all bytes into `target`, starting at index `at`.
    public void copyTo(byte[] target, int at) {
        System.arraycopy(array, start, target, at, length);
    }

    /// Copies the `count` bytes that start at `from` into `target`, starting at index `at`.
    public void copyTo(int from, byte[] target, int at, int count) {
        if ((from | count | (length - from - count)) < 0) {
            throw new IndexOutOfBoundsException(
                    "%s bytes from %s are outside [0, %s)".formatted(count, from, length));
        }
        System.arraycopy(array, start + from, target, at, count);
    }

    /// A copy that the caller may change.
    public byte[] toByteArray() {
        return Arrays.copyOfRange(array, start, start + length);
    }

    /// A read-only view, positioned at the first byte.
    public ByteBuffer asByteBuffer() {
        return ByteBuffer.wrap(array, start, length).slice().asReadOnlyBuffer();
    }

    /// Wraps a part of an array in another type for immutable bytes. It must not write to the
    /// array.
    @FunctionalInterface
    public interface Wrapper<T> {
        /// The `length` bytes of `array` that begin at `start`.
        T wrap(byte[] array, int start, int length);
    }

    /// The same bytes in another type, without a copy.
    public <T> T shareWith(Wrapper<T> wrapper) {
        return wrapper.wrap(array, start, length);
    }

    /// Decodes the bytes as UTF-8. Invalid sequences become U+FFFD.
    public String toUtf8() {
        return new String(array, start, length, StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that
                && Arrays.equals(
                        array,
                        start,
                        start + length,
                        that.array,
                        that.start,
                        that.start + that.length);
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (int i = start; i < start + length; i++) {
            hash = 31 * hash + array[i];
        }
        return hash;
    }

    /// Printable ASCII as quoted text, anything else in hexadecimal. Long values are shortened.
    @Override
    public String toString() {
        if (isNull()) {
            return "null";
        }
        int shown = Math.min(length, SHOWN);
        String cut = shown < length ? "… (" + length + " bytes)" : "";
        return isPrintable(shown)
                ? '"' + new String(array, start, shown, StandardCharsets.US_ASCII) + '"' + cut
                : "0x" + HexFormat.of().formatHex(array, start, start + shown) + cut;
    }

    private boolean isPrintable(int count) {
        for (int i = start; i < start + count; i++) {
            if (array[i] < ' ' || array[i] > '~') {
                return false;
            }
        }
        return true;
    }
}
