package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RequestFrameTest {

    private final RequestFrame frame = new RequestFrame();

    @Test
    void hasTheBytesOfPiecesOfAnySize() {
        Random random = new Random(1);
        byte[] sent = new byte[1 << 20];
        random.nextBytes(sent);

        for (int at = 0; at < sent.length; ) {
            int count = Math.min(sent.length - at, 1 + random.nextInt(1 << random.nextInt(16)));
            ByteBuf piece = Unpooled.copiedBuffer(sent, at, count);
            frame.add(piece, count);
            piece.release();
            at += count;
        }

        assertThat(frame.size()).isEqualTo(sent.length);
        assertThat(ByteBufUtil.getBytes(frame.take())).isEqualTo(sent);
    }

    @Test
    void holdsOnlyBuffersThatItMostlyFillsAndReleasesThem() {
        ByteBuf full = Unpooled.buffer(16 << 10).writeZero(16 << 10);
        ByteBuf sparse = Unpooled.buffer(64 << 10).writeZero(16 << 10);

        frame.add(full, 16 << 10);
        frame.add(sparse, 16 << 10);

        assertThat(full.refCnt()).isEqualTo(2);
        assertThat(sparse.refCnt()).isOne();
        frame.take().release();
        assertThat(full.refCnt()).isOne();
    }
}
