package proglog.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// Passes on one request at a time: the next one only after the response to the last. For one
/// thread only: the connection's event loop.
///
/// The channel only reads when this handler asks for it. So it holds at most the data of one read,
/// and a client that sends requests without reading the responses fills its own buffers. Netty's
/// FlowControlHandler does the same for parts of a request.
final class RequestFlowControl extends ChannelInboundHandlerAdapter {

    private final Deque<Object> held = new ArrayDeque<>();
    private boolean open = true;
    private @Nullable ChannelHandlerContext context;

    @Override
    public void channelActive(ChannelHandlerContext context) {
        this.context = context;
        context.fireChannelActive();
        context.read();
    }

    /// Passes on the next request, which may have arrived already.
    void next() {
        open = true;
        pass();
        if (open && context != null) {
            context.read();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object part) {
        held.add(part);
        pass();
    }

    private void pass() {
        while (open && context != null && !held.isEmpty()) {
            Object part = held.remove();
            open = !(part instanceof LastHttpContent);
            context.fireChannelRead(part);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.fireChannelReadComplete();
        if (open) {
            context.read();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        open = false;
        held.forEach(ReferenceCountUtil::release);
        held.clear();
        context.fireChannelInactive();
    }
}
