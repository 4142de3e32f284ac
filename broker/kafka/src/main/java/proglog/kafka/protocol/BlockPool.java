package proglog.kafka.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;

/// A few large arrays that fetches and responses use again and again. Thread-safe.
///
/// Netty's pools do not keep buffers of this size for virtual threads, and to clear a new array
/// takes longer than to fill it. The arrays are on the heap, where the JDK's TLS would copy them.
/// When all blocks are in use, a caller allocates what it needs, so the memory that no `MemoryPool`
/// counts is bounded.
public final class BlockPool {

    /// With room for a batch of Kafka's default maximum size, and its frame.
    public static final int BLOCK_BYTES = (1 << 20) + 4096;

    public static final BlockPool SHARED =
            new BlockPool((int) (Limits.BUDGET_BYTES / 4 / BLOCK_BYTES));

    private static final int SMALL_BYTES = 32 << 10;

    private final Semaphore unused;
    private final Deque<byte[]> free = new ConcurrentLinkedDeque<>();

    BlockPool(int blocks) {
        this.unused = new Semaphore(blocks);
    }

    /// An empty buffer of [#BLOCK_BYTES], whose release returns it to this pool.
    public Optional<ByteBuf> tryTake() {
        if (!unused.tryAcquire()) {
            return Optional.empty();
        }
        byte[] reused = free.pollFirst();
        return Optional.of(new Block(reused == null ? new byte[BLOCK_BYTES] : reused).clear());
    }

    /// An empty buffer for `size` bytes, in pieces of up to a block.
    ByteBuf buffer(int size) {
        ByteBuf[] pieces = new ByteBuf[Math.ceilDiv(size, BLOCK_BYTES)];
        for (int i = 0; i < pieces.length; i++) {
            int bytes = Math.min(BLOCK_BYTES, size - i * BLOCK_BYTES);
            Optional<ByteBuf> block = bytes <= SMALL_BYTES ? Optional.empty() : tryTake();
            pieces[i] = block.orElseGet(() -> Unpooled.buffer(bytes)).writerIndex(bytes);
        }
        return Unpooled.wrappedBuffer(pieces.length, pieces).clear();
    }

    private final class Block extends UnpooledHeapByteBuf {

        Block(byte[] array) {
            super(UnpooledByteBufAllocator.DEFAULT, array, array.length);
        }

        @Override
        protected void freeArray(byte[] array) {
            free.addFirst(array); // the processor's cache may still have it
            unused.release();
        }
    }
}
