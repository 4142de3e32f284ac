package proglog.course.disk;

import java.util.Arrays;

/// The bytes of a file. Immutable: versions share their pages, so a copy of a disk is cheap.
final class Content {

    static final int PAGE_BYTES = 4096;
    static final Content EMPTY = new Content(new byte[0][], 0);

    private static final byte[] ZEROS = {};

    private final byte[][] pages; // a short page goes on with zeros
    private final int size;

    private Content(byte[][] pages, int size) {
        this.pages = pages;
        this.size = size;
    }

    int size() {
        return size;
    }

    /// At most `length` bytes from `position` on, which is below the size.
    byte[] read(int position, int length) {
        byte[] bytes = new byte[Math.min(length, size - position)];
        for (int done = 0; done < bytes.length; ) {
            byte[] page = pages[(position + done) / PAGE_BYTES];
            int from = (position + done) % PAGE_BYTES;
            int count = Math.min(bytes.length - done, PAGE_BYTES - from);
            if (from < page.length) {
                System.arraycopy(page, from, bytes, done, Math.min(count, page.length - from));
            }
            done += count;
        }
        return bytes;
    }

    Content written(int position, byte[] bytes) {
        if (bytes.length == 0) {
            return this;
        }
        Content next = grown(position + bytes.length);
        for (int done = 0; done < bytes.length; ) {
            int number = (position + done) / PAGE_BYTES;
            int from = (position + done) % PAGE_BYTES;
            int count = Math.min(bytes.length - done, PAGE_BYTES - from);
            byte[] old = next.pages[number];
            next.pages[number] = Arrays.copyOf(old, Math.max(old.length, from + count));
            System.arraycopy(bytes, done, next.pages[number], from, count);
            done += count;
        }
        return next;
    }

    /// A new version with at least `least` bytes; those that are added are zeros.
    Content grown(int least) {
        int newSize = Math.max(size, least);
        byte[][] more = Arrays.copyOf(pages, Math.ceilDiv(newSize, PAGE_BYTES));
        Arrays.fill(more, pages.length, more.length, ZEROS);
        return new Content(more, newSize);
    }

    Content truncated(int most) {
        if (most >= size) {
            return this;
        }
        byte[][] fewer = Arrays.copyOf(pages, Math.ceilDiv(most, PAGE_BYTES));
        if (most % PAGE_BYTES > 0) {
            fewer[fewer.length - 1] = Arrays.copyOf(fewer[fewer.length - 1], most % PAGE_BYTES);
        }
        return new Content(fewer, most);
    }
}
