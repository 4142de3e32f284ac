package proglog.kafka.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.kafka.protocol.BlockPool.BLOCK_BYTES;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import proglog.kafka.protocol.BlockPool;
import proglog.kafka.protocol.BlockPools;

final class FetchMemoryTest {

    private final BlockPool pool = BlockPools.of(2);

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
        try (FetchMemory memory = new FetchMemory(BlockPools.of(0))) {
            assertThat(memory.lend(100).array()).hasSize(100);
        }
        try (FetchMemory memory = new FetchMemory(pool)) {
            assertThat(memory.lend(2 * BLOCK_BYTES).array()).hasSize(2 * BLOCK_BYTES);
        }
    }
}
