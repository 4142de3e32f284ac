package proglog.http;

import io.netty.buffer.ByteBufHolder;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import proglog.RequestMemory;

/// Reserves memory for the body of a request, and refuses the request if there is not enough. For
/// one thread only: the connection's event loop.
///
/// If the request has a content length, all memory is reserved before the body; otherwise as it
/// arrives. [Connection] releases it after the response.
final class BodyMemoryLimiter extends ChannelInboundHandlerAdapter {

    private final RequestMemory.Reservation memory;
    private final int bodyBytes;
    private boolean hasLength; // the request has a content length
    private boolean isIncomplete; // the request has begun, but not ended
    private boolean isRefused;

    BodyMemoryLimiter(RequestMemory.Reservation memory, int bodyBytes) {
        this.memory = memory;
        this.bodyBytes = bodyBytes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object part) {
        if (isRefused) {
            ReferenceCountUtil.release(part);
        } else if (memory.reserve(RequestMemory.COPIES * bytesToReserve(part))) {
            isIncomplete = !(part instanceof LastHttpContent);
            context.fireChannelRead(part);
        } else {
            isRefused = true;
            ReferenceCountUtil.release(part);
            context.fireExceptionCaught(
                    new RefusedException(503, "too many large requests at once: try again"));
        }
    }

    // Reserves nothing for a body over the limit: BodyAggregator refuses it.
    private long bytesToReserve(Object part) {
        if (part instanceof HttpRequest head) {
            long length =
                    head.decoderResult().isFailure() ? 0 : HttpUtil.getContentLength(head, -1L);
            hasLength = length >= 0;
            return length <= bodyBytes ? Math.max(0, length) : 0;
        }
        return hasLength || !(part instanceof HttpContent content) ? 0 : size(content);
    }

    private static long size(ByteBufHolder content) {
        return content.content().readableBytes();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (isIncomplete) {
            memory.close();
        }
        context.fireChannelInactive();
    }
}
