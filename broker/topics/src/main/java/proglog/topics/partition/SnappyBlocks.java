package proglog.topics.partition;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.xerial.snappy.Snappy;
import proglog.topics.catalogue.RejectionReason;

/// Decompresses Snappy a block at a time, where the library's stream would allocate whatever a
/// length says. Java sends a header and blocks with a length each, librdkafka one bare block. Not
/// thread-safe.
final class SnappyBlocks extends InputStream {

    private static final int BLOCK_BYTES = 24 << 20;
    private static final long MAGIC = 0x82534E4150505900L;
    private static final int HEADER_BYTES = 16; // that, and two versions

    private final ByteBuffer blocks;
    private final boolean isFramed;
    private final long blockBytes;
    private ByteBuffer block = ByteBuffer.allocate(0);

    /// Rejects a block of more than `limit` bytes.
    SnappyBlocks(ByteBuffer blocks, long limit) {
        this.isFramed =
                blocks.limit() > HEADER_BYTES
                        && blocks.getLong(0) == MAGIC
                        && blocks.getInt(Long.BYTES) > 0;
        this.blocks = blocks.position(isFramed ? HEADER_BYTES : 0);
        this.blockBytes = Math.min(limit, BLOCK_BYTES);
    }

    private boolean hasMore() throws IOException {
        while (!block.hasRemaining() && blocks.hasRemaining()) {
            int length = isFramed ? blocks.getInt() : blocks.remaining();
            ByteBuffer next = blocks.slice(blocks.position(), length);
            blocks.position(blocks.position() + length);
            int size = Snappy.uncompressedLength(next.array(), next.arrayOffset(), length);
            if (size < 0 || size > blockBytes) {
                throw RejectionReason.MESSAGE_TOO_LARGE.exception(
                        "a block of Snappy may have %s bytes decompressed; lower batch.size"
                                .formatted(BLOCK_BYTES));
            }
            block =
                    size <= block.capacity()
                            ? block.clear().limit(size)
                            : ByteBuffer.allocate(size);
            Snappy.uncompress(next.array(), next.arrayOffset(), length, block.array(), 0);
        }
        return block.hasRemaining();
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? Byte.toUnsignedInt(block.get()) : -1;
    }

    @Override
    public int read(byte[] target, int at, int most) throws IOException {
        if (!hasMore()) {
            return -1;
        }
        int count = Math.min(most, block.remaining());
        block.get(target, at, count);
        return count;
    }
}
