package proglog.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the bytes of a connection, in both directions. HTTP/2 writes little more than the client
/// reads, so the count shows the client's progress. Thread-safe.
final class TrafficCounter extends ChannelDuplexHandler {

    private final AtomicLong bytes = new AtomicLong();

    long bytes() {
        return bytes.get();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        count(message);
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        count(message);
        var _ = context.write(message, promise);
    }

    private void count(Object message) {
        if (message instanceof ByteBuf buffer) {
            bytes.addAndGet(buffer.readableBytes());
        }
    }
}
