package proglog.storage;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;

/// The buffers in which a [FrameEncoder] builds a group. Not thread-safe.
///
/// A node has hundreds of logs, of which few write at the same moment. So a log borrows its buffers
/// for each group, and returns them before the sync.
final class WriteBuffers {

    private static final int BYTES = 256 * 1024;
    private static final int MAX_KEPT_BYTES = 1536 * 1024; // a batch of a MiB as one record fits
    private static final Deque<WriteBuffers> FREE = new ConcurrentLinkedDeque<>();

    private final ByteBuffer outgoing = ByteBuffer.allocateDirect(BYTES);
    private final byte[] standard = new byte[BYTES];
    private SoftReference<byte[]> large = new SoftReference<>(null);

    private WriteBuffers() {}

    static WriteBuffers borrow() {
        return Objects.requireNonNullElseGet(FREE.poll(), WriteBuffers::new);
    }

    /// Lets any log use them. The caller uses none of their arrays afterwards.
    void release() {
        FREE.push(this);
    }

    /// An array of `bytes` or more, with any content.
    byte[] array(int bytes) {
        if (bytes <= BYTES) {
            return standard;
        }
        if (bytes > MAX_KEPT_BYTES) {
            return new byte[bytes];
        }
        byte[] kept = large.get();
        if (kept == null) {
            kept = new byte[MAX_KEPT_BYTES];
            large = new SoftReference<>(kept);
        }
        return kept;
    }

    /// Appends the first `bytes` of `frames` to `store`.
    void write(byte[] frames, int bytes, Store store) throws IOException {
        for (int written = 0; written < bytes; written += outgoing.limit()) {
            outgoing.clear().put(frames, written, Math.min(BYTES, bytes - written)).flip();
            store.append(outgoing);
        }
    }
}
