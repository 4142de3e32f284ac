package proglog.kafka.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import proglog.kafka.protocol.RequestKind;
import proglog.kafka.protocol.Wire;
import proglog.limits.LogThrottle;

/// Any bytes on Kafka's port are requests or end the connection, and leave no memory taken.
final class KafkaRequestFuzzTest {

    @FuzzTest(maxDuration = "2m")
    void readsRequestsOrRefusesThem(byte[] bytes) {
        MemoryPool budget = new MemoryPool(RequestKind.OVERLAPPING.maxBytes());
        FrameReader.Receiver parser =
                new FrameReader.Receiver() {
                    @Override
                    public void receive(ByteBuf request, MemoryPool.Share share, Runnable done) {
                        try {
                            var _ = Wire.read(request);
                        } finally {
                            request.release();
                            share.close();
                            done.run();
                        }
                    }

                    @Override
                    public void end() {}
                };
        EmbeddedChannel channel = new EmbeddedChannel();
        Client client = new Client(channel, new LogThrottle(_ -> {}));
        channel.pipeline().addLast(new FrameReader(budget, client, () -> parser));
        channel.writeInbound(Unpooled.wrappedBuffer(bytes));
        channel.finishAndReleaseAll();

        assertEquals(RequestKind.OVERLAPPING.maxBytes(), budget.free());
    }
}
