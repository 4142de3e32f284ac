package proglog.kafka.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;

/// The bytes of a request as they arrive. Large pieces stay in the buffers into which they were
/// decrypted, until `Wire` copies each batch to its place. Not thread-safe.
///
/// Small pieces are copied together, so that a request holds at most twice the memory of its bytes.
final class RequestFrame {

    private static final int KEPT_BYTES = 4 << 10;

    private final List<ByteBuf> pieces = new ArrayList<>();
    private boolean endsWithCopies;
    private int size;

    /// Takes the next `count` bytes of `source`.
    void add(ByteBuf source, int count) {
        size += count;
        if (count >= KEPT_BYTES && count >= source.capacity() / 2) {
            pieces.add(source.readRetainedSlice(count));
            endsWithCopies = false;
            return;
        }
        if (!endsWithCopies) {
            pieces.add(Unpooled.buffer(count));
            endsWithCopies = true;
        }
        pieces.getLast().writeBytes(source, count);
    }

    int size() {
        return size;
    }

    /// All bytes so far, which the caller releases. The frame is used no more.
    ByteBuf take() {
        return Unpooled.wrappedBuffer(pieces.toArray(ByteBuf[]::new));
    }
}
