package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.kafka.protocol.BlockPool.BLOCK_BYTES;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.kafka.fetch.FetchMemory;

final class BlockPoolTest {

    private final BlockPool pool = new BlockPool(2);

    @ParameterizedTest
    @ValueSource(ints = {8, 100_000, BLOCK_BYTES, BLOCK_BYTES + 1, 3 * BLOCK_BYTES + 100_000})
    void aBufferHoldsItsBytesAndReturnsItsBlocks(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);

        ByteBuf buffer = pool.buffer(size).writeBytes(bytes);

        assertThat(ByteBufUtil.getBytes(buffer)).isEqualTo(bytes);
        buffer.release();
        assertThat(pool.tryTake()).isPresent();
        assertThat(pool.tryTake()).isPresent();
        assertThat(pool.tryTake()).isEmpty();
    }

    @Test
    void aFetchGetsDisjointMemoryAndTheNextFetchTheSameArray() {
        byte[] block;
        try (FetchMemory memory = new FetchMemory(pool)) {
            ByteBuffer first = memory.lend(100);
            ByteBuffer second = memory.lend(200);
            block = first.array();

            assertThat(second.array()).isSameAs(block);
            assertThat(second.arrayOffset()).isEqualTo(first.arrayOffset() + 100);
        }
        try (FetchMemory next = new FetchMemory(pool)) {
            assertThat(next.lend(1).array()).isSameAs(block);
        }
    }

    @Test
    void aFetchAllocatesWhatThePoolCannotLend() {
        try (FetchMemory memory = new FetchMemory(new BlockPool(0))) {
            assertThat(memory.lend(100).array()).hasSize(100);
        }
        try (FetchMemory memory = new FetchMemory(pool)) {
            assertThat(memory.lend(2 * BLOCK_BYTES).array()).hasSize(2 * BLOCK_BYTES);
        }
    }
}
