package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

final class TrafficCounterTest {

    @Test
    void countsTheBytesOfBothDirectionsAndPassesEverythingOn() {
        TrafficCounter traffic = new TrafficCounter();
        EmbeddedChannel connection = new EmbeddedChannel(traffic);

        connection.writeInbound(Unpooled.wrappedBuffer(new byte[3]), "no bytes");
        connection.writeOutbound(Unpooled.wrappedBuffer(new byte[40]));

        assertThat(traffic.bytes()).isEqualTo(43);
        assertThat(connection.inboundMessages()).hasSize(2);
        assertThat(connection.outboundMessages()).hasSize(1);
        connection.finishAndReleaseAll();
    }
}
