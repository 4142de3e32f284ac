package proglog.grpc.cli;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import proglog.Bytes;

/// Splits a stream into lines without decoding them, and removes the line feeds or whatever else is
/// between them.
///
/// It reads blocks, and each line is a view of its block: only the start of a line that continues
/// in the next block is copied. Not thread-safe.
final class LineReader {

    private static final int BLOCK = 1024 * 1024;

    /// The longest value that a server takes.
    static final int LONGEST = 16 * 1024 * 1024;

    /// The most lines returned at once.
    private static final int MOST = 10_000;

    /// A longer line is returned alone, because a log may reject it.
    private static final int LONG = 64 * 1024;

    private static final VarHandle EIGHT_BYTES =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = ONES << 7;

    private final InputStream in;
    private final int longest;
    private final byte[] feedBytes; // what ends a line
    private final long feeds; // its first byte, eight times
    private byte[] block = new byte[0];
    private int start; // start of the next line
    private int feed; // no line feed begins between start and this position, but maybe at it
    private int end; // end of the data in the block
    private boolean isOver; // the stream has ended

    /// @param feed ends a line; has at least one byte
    /// @param longest the limit of a line, usually [#LONGEST]
    LineReader(InputStream in, Bytes feed, int longest) {
        this.longest = longest;
        this.in = in;
        this.feedBytes = feed.toByteArray();
        this.feeds = Byte.toUnsignedLong(feedBytes[0]) * ONES;
    }

    /// The next line and those already read after it, about a MiB at most; empty at the end of the
    /// stream. The last line needs no line feed. A line that is longer than [#LONGEST] is rejected
    /// with an `IllegalArgumentException`, after the lines before it, and is not read to its end.
    List<Bytes> next() throws IOException {
        while (!findFeed() && !isOver && feed - start <= longest) {
            fill();
        }
        if (feed - start > longest) {
            throw tooLong();
        }
        int first = start;
        List<Bytes> lines = new ArrayList<>();
        while (start < end && (findFeed() || isOver) && fits(lines, first)) {
            lines.add(Bytes.wrap(block, start, feed - start));
            start = Math.min(feed + feedBytes.length, end);
            feed = start;
        }
        return lines;
    }

    /// The rejection of a value that is longer than [#LONGEST].
    static IllegalArgumentException tooLong() {
        return new IllegalArgumentException(
                "the record is over the limit of %s bytes; split it into smaller records"
                        .formatted(LONGEST));
    }

    private boolean findFeed() {
        findFirstByte();
        while (feed + feedBytes.length <= end && !isFeed()) {
            feed++;
            findFirstByte();
        }
        if (isOver && feed + feedBytes.length > end) {
            feed = end; // its rest will not come
        }
        return feed + feedBytes.length <= end;
    }

    private void findFirstByte() {
        while (feed + Long.BYTES <= end && !mayHaveFeed((long) EIGHT_BYTES.get(block, feed))) {
            feed += Long.BYTES;
        }
        while (feed < end && block[feed] != feedBytes[0]) {
            feed++;
        }
    }

    private boolean isFeed() {
        int length = feedBytes.length;
        return length == 1 || Arrays.equals(block, feed, feed + length, feedBytes, 0, length);
    }

    // Whether one of eight bytes begins a line feed. See "Bit Twiddling Hacks", a zero byte in a
    // word.
    private boolean mayHaveFeed(long bytes) {
        long zeroWhereFeed = bytes ^ feeds;
        return ((zeroWhereFeed - ONES) & ~zeroWhereFeed & HIGH_BITS) != 0;
    }

    private boolean fits(List<Bytes> lines, int first) {
        return lines.isEmpty()
                || (lines.size() < MOST
                        && feed - start <= LONG
                        && start - first < BLOCK
                        && lines.getLast().length() <= LONG);
    }

    // Returned lines share the block, so a full block is never reused.
    private void fill() throws IOException {
        if (end == block.length) {
            int begun = end - start;
            int size = Math.min(Math.max(BLOCK, 2 * begun), longest + feedBytes.length + BLOCK);
            block = Arrays.copyOfRange(block, start, start + size);
            feed -= start;
            start = 0;
            end = begun;
        }
        int read = in.read(block, end, block.length - end);
        if (read < 0) {
            isOver = true;
        } else {
            end += read;
        }
    }
}
