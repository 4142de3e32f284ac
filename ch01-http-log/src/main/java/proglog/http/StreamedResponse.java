package proglog.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpResponse;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Bytes;

/// Sends a response piece by piece. It waits until each piece is written, so only one is in memory
/// at a time. For one thread only: that of the request.
final class StreamedResponse implements BodyStream.Sink {

    private static final Logger logger = LoggerFactory.getLogger(StreamedResponse.class);

    private final ChannelHandlerContext context;
    private final Runnable onSent;

    /// @param onSent runs after each piece, so that the connection does not count as idle
    StreamedResponse(ChannelHandlerContext context, Runnable onSent) {
        this.onSent = onSent;
        this.context = context;
    }

    /// Sends `head` and then `body`, without the last chunk. Returns whether the body is complete.
    boolean send(HttpResponse head, BodyStream body) {
        try {
            await(context.writeAndFlush(head));
            body.writeTo(this);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true; // the server stops, and the body ends here
        } catch (IOException _) {
            return false; // the client disconnected, or did not read
        } catch (Throwable failure) { // the outermost frame of the request's thread
            logger.error("a stream failed", failure);
            return false;
        }
    }

    @Override
    public void send(Bytes piece) throws IOException, InterruptedException {
        await(
                context.writeAndFlush(
                        new DefaultHttpContent(Unpooled.wrappedBuffer(piece.asByteBuffer()))));
        onSent.run();
    }

    private static void await(ChannelFuture sent) throws IOException, InterruptedException {
        sent.await();
        if (!sent.isSuccess()) {
            throw new IOException("the client has stopped reading", sent.cause());
        }
    }
}
