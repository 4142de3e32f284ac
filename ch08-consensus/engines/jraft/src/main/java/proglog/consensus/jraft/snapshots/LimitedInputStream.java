package proglog.consensus.jraft.snapshots;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/// Ends another stream after a number of bytes. Not thread-safe.
final class LimitedInputStream extends FilterInputStream {

    private long left;

    LimitedInputStream(InputStream source, long bytes) {
        super(source);
        this.left = bytes;
    }

    @Override
    public int read() throws IOException {
        if (left <= 0) {
            return -1;
        }
        int read = super.read();
        left -= read < 0 ? 0 : 1;
        return read;
    }

    @Override
    public int read(byte[] target, int from, int count) throws IOException {
        if (left <= 0 && count > 0) {
            return -1;
        }
        int read = super.read(target, from, (int) Math.min(count, left));
        left -= Math.max(0, read);
        return read;
    }

    @Override
    public long skip(long count) throws IOException {
        long skipped = super.skip(Math.min(count, left));
        left -= skipped;
        return skipped;
    }

    /// Skips what is left. Fails if the other stream ends before.
    void skipRest() throws IOException {
        skipNBytes(left);
    }

    @Override
    public int available() throws IOException {
        return (int) Math.min(left, super.available());
    }

    @Override
    public boolean markSupported() {
        return false;
    }
}
