package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.kafka.protocol.BlockPool.BLOCK_BYTES;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
}
