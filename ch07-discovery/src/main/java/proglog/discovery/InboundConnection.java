package proglog.discovery;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;

/// A connection that another node has opened. That node sends a [Hello], then requests and
/// messages.
///
/// At most 64 of them are worked on at a time; meanwhile nothing more is read. For one connection
/// only, on its event loop.
final class InboundConnection extends SimpleChannelInboundHandler<PeerFrame> {

    private static final int MAX_IN_PROGRESS = 64;
    private static final int HELLO_SECONDS = 5;

    private final Greetings greetings;
    private final RequestHandlers handlers;
    private final ConnectionLog connectionLog;
    private @Nullable Hello caller; // the event loop writes all three
    private @Nullable Runnable rejection; // of a caller that may yet adopt this node's cluster
    private int inProgress;

    InboundConnection(Greetings greetings, RequestHandlers handlers, ConnectionLog connectionLog) {
        this.greetings = greetings;
        this.handlers = handlers;
        this.connectionLog = connectionLog;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        Future<?> late =
                context.executor()
                        .schedule(
                                () -> closeWithoutHello(context), HELLO_SECONDS, TimeUnit.SECONDS);
        context.channel().closeFuture().addListener(_ -> late.cancel(false));
        context.fireChannelActive();
    }

    private void closeWithoutHello(ChannelHandlerContext context) {
        if (caller == null) {
            var _ = context.close();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, PeerFrame frame) {
        Hello known = caller;
        if (known == null) {
            greet(context, frame);
            return;
        }
        if (!greetings.isOfOwnCluster(known)) {
            var _ = context.close();
            return;
        }
        switch (frame) {
            case PeerFrame.Request request -> {
                var _ =
                        answer(context, known, request.type(), request.payload())
                                .whenComplete((reply, failure) ->
                                        reply(context, request.id(), reply, failure));
            }
            case PeerFrame.Message message -> {
                var _ = answer(context, known, message.type(), message.payload());
            }
            case Hello _, PeerFrame.Refused _, PeerFrame.Reply _, PeerFrame.Failure _ ->
                    throw new CorruptedFrameException(
                            "a caller may only send requests and messages");
        }
    }

    private void greet(ChannelHandlerContext context, PeerFrame frame) {
        if (!(frame instanceof Hello hello)) {
            throw new CorruptedFrameException("the first frame must be a hello");
        }
        switch (greetings.judge(hello)) {
            case Verdict.Welcome _ -> {
                caller = hello;
                rejection = null;
                connectionLog.accepted(hello);
                var _ = context.writeAndFlush(greetings.self());
            }
            case Verdict.Itself _ -> {
                var _ =
                        context.writeAndFlush(greetings.self())
                                .addListener(ChannelFutureListener.CLOSE);
            }
            case Verdict.Refused refused when rejection == null && greetings.meet(hello) -> {
                rejection = () -> connectionLog.refused(hello, refused.reason());
                var _ = context.writeAndFlush(greetings.self());
            }
            case Verdict.Refused refused -> {
                rejection = null;
                connectionLog.refused(hello, refused.reason());
                var _ =
                        context.writeAndFlush(new PeerFrame.Refused(refused.reason()))
                                .addListener(ChannelFutureListener.CLOSE);
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (rejection != null) {
            rejection.run();
        }
        context.fireChannelInactive();
    }

    private CompletableFuture<Bytes> answer(
            ChannelHandlerContext context, Hello known, String type, Bytes payload) {
        if (++inProgress == MAX_IN_PROGRESS) {
            context.channel().config().setAutoRead(false);
        }
        return handlers.handle(type, known.address(), payload)
                .whenComplete((_, _) -> context.executor().execute(() -> done(context)));
    }

    private void done(ChannelHandlerContext context) {
        if (inProgress-- == MAX_IN_PROGRESS) {
            context.channel().config().setAutoRead(true);
        }
    }

    private static void reply(
            ChannelHandlerContext context,
            long id,
            @Nullable Bytes reply,
            @Nullable Throwable failure) {
        var _ =
                context.writeAndFlush(
                        failure == null && reply != null
                                ? new PeerFrame.Reply(id, reply)
                                : new PeerFrame.Failure(id));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof DecoderException malformed && isPeer(context.channel())) {
            connectionLog.malformed(context.channel(), malformed);
        }
        var _ = context.close();
    }

    // Failures of the handshake are logged by MutualTls.
    private static boolean isPeer(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls != null && tls.handshakeFuture().isSuccess();
    }
}
