package proglog.kafka.fetch;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import proglog.kafka.protocol.BlockPool;

/// The pooled memory into which a fetch reads, until its response is encoded. Not thread-safe.
final class FetchMemory implements AutoCloseable {

    private final BlockPool pool;
    private final List<ByteBuf> blocks = new ArrayList<>(); // each is lent up to its writer index

    FetchMemory(BlockPool pool) {
        this.pool = pool;
    }

    ByteBuffer lend(int bytes) {
        if (!hasRoom(bytes) && bytes <= BlockPool.BLOCK_BYTES) {
            pool.tryTake().ifPresent(blocks::add);
        }
        if (!hasRoom(bytes)) {
            return ByteBuffer.allocate(bytes);
        }
        ByteBuf block = blocks.getLast();
        int start = block.writerIndex();
        return ByteBuffer.wrap(block.writerIndex(start + bytes).array(), start, bytes).slice();
    }

    private boolean hasRoom(int bytes) {
        return !blocks.isEmpty() && blocks.getLast().writableBytes() >= bytes;
    }

    /// Takes all memory back. It may lend again afterwards.
    @Override
    public void close() {
        blocks.forEach(ByteBuf::release);
        blocks.clear();
    }
}
