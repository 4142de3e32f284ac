package proglog.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import proglog.limits.RequestMemory;

/// Reserves memory for the body of a request, and rejects the request if there is not enough. For
/// one thread only: the connection's event loop.
///
/// It reserves as the body arrives, for a content length costs its client nothing. [Connection]
/// releases the memory after the response.
final class BodyMemoryLimiter extends ChannelInboundHandlerAdapter {

    private final RequestMemory.Reservation memory;
    private final Peer peer;
    private boolean isIncomplete; // the request has begun, but not ended
    private boolean isRefused;

    BodyMemoryLimiter(RequestMemory.Reservation memory, Peer peer) {
        this.memory = memory;
        this.peer = peer;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object part) {
        long bytes = part instanceof HttpContent content ? content.content().readableBytes() : 0;
        if (isRefused) {
            ReferenceCountUtil.release(part);
        } else if (memory.reserve(RequestMemory.COPIES * bytes)) {
            isIncomplete = !(part instanceof LastHttpContent);
            if (!isIncomplete) {
                memory.clientIsDone();
            } else if (bytes > 0) {
                memory.awaitClient(bytes, peer::cutOff);
            }
            context.fireChannelRead(part);
        } else {
            isRefused = true;
            ReferenceCountUtil.release(part);
            context.fireExceptionCaught(
                    new RefusedException(503, "too many large requests at once: try again"));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (isIncomplete) {
            memory.close();
        }
        context.fireChannelInactive();
    }
}
