package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import proglog.limits.LogThrottle;

final class ClientTest {

    @Test
    void finishesAResponseAfterThePortHasClosed() throws InterruptedException {
        var loops = new MultiThreadIoEventLoopGroup(1, LocalIoHandler.newFactory());
        var channel = new LocalChannel();
        var _ = loops.register(channel).sync();
        var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        List<String> events = new ArrayList<>();
        Client client = new Client(channel, new LogThrottle(events::add));
        ByteBuf response = Unpooled.buffer().writeInt(1);

        client.write(response, () -> events.add("finished"));
        client.execute(() -> events.add("ran"));

        assertThat(events).containsExactly("finished");
        assertThat(response.refCnt()).isZero();
    }
}
