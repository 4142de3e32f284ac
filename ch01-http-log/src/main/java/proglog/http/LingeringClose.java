package proglog.http;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;

/// Closes a connection in two steps, so that the client receives the last response. For one thread
/// only: the connection's event loop.
///
/// If a socket is closed while the client still sends, the connection is reset, and the client may
/// lose a response such as 413. So this handler first closes only the sending side, and discards
/// what still arrives. It closes the socket when the client has closed its side, or after a second.
final class LingeringClose extends ChannelDuplexHandler {

    private static final long TIMEOUT_MILLIS = 1000;

    private boolean closing;

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        if (closing) {
            context.channel().closeFuture().addListener(_ -> promise.trySuccess());
            return;
        }
        closing = true;
        SocketChannel channel = (SocketChannel) context.channel();
        SslHandler tls = context.pipeline().get(SslHandler.class);
        if (tls == null) {
            var _ = channel.shutdownOutput();
        } else { // TLS has its own close message, which must be sent first
            tls.closeOutbound()
                    .addListener(_ -> {
                        var _ = channel.shutdownOutput();
                    });
        }
        var _ =
                context.executor()
                        .schedule(
                                () -> {
                                    var _ = context.close(promise);
                                },
                                TIMEOUT_MILLIS,
                                TimeUnit.MILLISECONDS);
        context.read();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (closing) {
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (closing) {
            context.read();
        } else {
            context.fireChannelReadComplete();
        }
    }
}
