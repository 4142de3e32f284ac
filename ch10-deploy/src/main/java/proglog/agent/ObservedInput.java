package proglog.agent;

import java.io.IOException;
import java.io.InputStream;

/// Shows an observer every byte that is read from another stream. It skips by reading and does not
/// ask what is available, because a pipe cannot seek. Not thread-safe.
final class ObservedInput extends InputStream {

    /// Sees the bytes in their order.
    interface Observer {
        void see(byte[] bytes, int from, int count) throws IOException;
    }

    private final InputStream source;
    private final Observer observer;
    private long left;

    /// All of `source`.
    ObservedInput(InputStream source, Observer observer) {
        this(source, Long.MAX_VALUE, observer);
    }

    /// At most `limit` bytes of `source`.
    ObservedInput(InputStream source, long limit, Observer observer) {
        this.source = source;
        this.left = limit;
        this.observer = observer;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int from, int most) throws IOException {
        if (most == 0) {
            return 0;
        }
        int count = left <= 0 ? -1 : source.read(target, from, (int) Math.min(most, left));
        if (count > 0) {
            left -= count;
            observer.see(target, from, count);
        }
        return count;
    }

    /// Reads up to the limit. Fails with an `EOFException` if the source ends before it.
    void skipRest() throws IOException {
        skipNBytes(left);
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
