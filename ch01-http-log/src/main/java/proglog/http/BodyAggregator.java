package proglog.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.TooLongHttpContentException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import org.jspecify.annotations.Nullable;

/// Netty's aggregator, except that [Connection] responds to a body over the limit, because Netty's
/// response has no JSON.
final class BodyAggregator extends HttpObjectAggregator {

    BodyAggregator(int bodyBytes) {
        super(bodyBytes);
    }

    @Override
    protected @Nullable Object newContinueResponse(
            HttpMessage start, int limit, ChannelPipeline pipeline) {
        boolean wanted =
                HttpUtil.is100ContinueExpected(start) && !isContentLengthInvalid(start, limit);
        return wanted ? super.newContinueResponse(start, limit, pipeline) : null;
    }

    // Netty throws the same exception for a long request line and for the long size line of a
    // chunk.
    @Override
    protected void aggregate(FullHttpMessage whole, HttpContent part) throws Exception {
        if (part.decoderResult().cause() instanceof TooLongHttpLineException) {
            part.setDecoderResult(DecoderResult.failure(new TooLongFrameException()));
        }
        super.aggregate(whole, part);
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
        context.fireExceptionCaught(new TooLongHttpContentException());
    }
}
