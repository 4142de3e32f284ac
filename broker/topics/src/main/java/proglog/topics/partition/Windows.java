package proglog.topics.partition;

import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;

/// The buffers into which batches are decompressed, a part at a time. They are used again, because
/// most batches are smaller than one of them. Thread-safe.
final class Windows {

    /// Room for a usual block of LZ4, after the beginning of a record.
    static final int BYTES = 128 << 10;

    // Decompression does not block, so few readers are open at once.
    private static final BlockingDeque<ByteBuffer> FREE =
            new LinkedBlockingDeque<>(2 * Runtime.getRuntime().availableProcessors());

    private Windows() {}

    /// A buffer of [#BYTES] in which nothing remains.
    static ByteBuffer borrow() {
        return Objects.requireNonNullElseGet(FREE.pollFirst(), () -> ByteBuffer.allocate(BYTES))
                .clear()
                .limit(0);
    }

    /// Takes back a borrowed `window`, which the caller uses no more.
    static void release(ByteBuffer window) {
        var _ = FREE.offerFirst(window);
    }
}
