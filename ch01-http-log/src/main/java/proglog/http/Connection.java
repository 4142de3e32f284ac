package proglog.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpContentException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.limits.RequestMemory;

/// Handles the requests of one connection, one at a time: so the responses have the order of the
/// requests.
///
/// For one thread only: the connection's event loop. The handler of a request runs on a thread of
/// its own.
final class Connection extends SimpleChannelInboundHandler<FullHttpRequest> {

    private static final Logger logger = LoggerFactory.getLogger(Connection.class);

    private static final String RETRY_AFTER = "retry-after"; // in seconds
    private static final int SLICE_BYTES = 128 * 1024;
    private static final Response BUSY =
            Response.error(503, "too many large responses at once: try again")
                    .with(RETRY_AFTER, "1");

    private final Handler handler;
    private final RequestThreads threads;
    private final Timeouts timeouts;
    private final RequestFlowControl requests;
    private final RequestMemory.Reservation memory; // of the current request
    private final Peer peer;
    private boolean stopping;
    private boolean refused;
    private Optional<Thread> streaming = Optional.empty(); // the thread that sends a body

    Connection(
            Handler handler,
            RequestThreads threads,
            Timeouts timeouts,
            RequestFlowControl requests,
            RequestMemory.Reservation memory,
            Peer peer) {
        this.peer = peer;
        this.handler = handler;
        this.threads = threads;
        this.timeouts = timeouts;
        this.requests = requests;
        this.memory = memory;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest message) {
        if (refused) {
            memory.close();
            return;
        }
        try {
            Request request =
                    MessageConverter.toRequest(
                            message, Caller.of(context.pipeline()), timeouts.limits());
            peer.use(request.caller());
            timeouts.busy();
            boolean inChunks = message.protocolVersion().equals(HttpVersion.HTTP_1_1);
            threads.start(() -> handle(context, request, inChunks));
        } catch (RefusedException failure) {
            refuse(context, failure.response());
        }
    }

    private void handle(ChannelHandlerContext context, Request request, boolean inChunks) {
        FullHttpResponse whole;
        try {
            Response response = handler.handle(request);
            if (response.stream().isPresent() && !request.method().equals("HEAD")) {
                stream(
                        context,
                        request,
                        MessageConverter.toNettyHead(response, inChunks),
                        response.stream().get());
                return;
            }
            whole = MessageConverter.toNetty(hasRoom(request, response) ? response : BUSY);
        } catch (Throwable failure) { // the outermost frame of the request's thread
            logger.error("a handler failed", failure);
            whole = MessageConverter.toNetty(Response.error(500, "internal error"));
        }
        FullHttpResponse complete = whole;
        context.executor().execute(() -> send(context, complete));
    }

    // A small response needs no reservation, and the response to an append must always be sent.
    private boolean hasRoom(Request request, Response response) {
        int length = response.body().length();
        return length < RequestMemory.LARGE
                || request.method().equals("POST")
                || memory.reserve(length);
    }

    private void stream(
            ChannelHandlerContext context, Request request, HttpResponse head, BodyStream body) {
        Thread thread = Thread.currentThread();
        context.executor().execute(() -> begin(thread));
        boolean complete =
                new StreamedResponse(context, () -> peer.use(request.caller())).send(head, body);
        context.executor().execute(() -> end(context, complete));
    }

    private void begin(Thread thread) {
        streaming = Optional.of(thread);
        if (stopping) {
            thread.interrupt();
        }
    }

    private void end(ChannelHandlerContext context, boolean complete) {
        streaming = Optional.empty();
        memory.close();
        if (complete) {
            context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
                    .addListener(sent -> sent(context, sent.isSuccess() && !stopping));
        } else {
            var _ = context.close();
        }
    }

    /// Responds to an invalid request, and ignores everything after it.
    private void refuse(ChannelHandlerContext context, Response response) {
        if (!refused) {
            refused = true;
            timeouts.busy();
            send(context, MessageConverter.toNetty(response));
        }
    }

    private void send(ChannelHandlerContext context, FullHttpResponse response) {
        if (stopping || refused) {
            HttpUtil.setKeepAlive(response, false);
        }
        boolean isLarge = response.content().readableBytes() >= RequestMemory.LARGE;
        context.writeAndFlush(isLarge ? writeMostOf(context, response) : response)
                .addListener(
                        sent -> sent(context, sent.isSuccess() && HttpUtil.isKeepAlive(response)));
    }

    // In slices, to see the client's progress. Returns the last slice.
    private LastHttpContent writeMostOf(ChannelHandlerContext context, FullHttpResponse response) {
        memory.awaitClient(0, peer::cutOff);
        var _ =
                context.write(
                        new DefaultHttpResponse(
                                response.protocolVersion(), response.status(), response.headers()));
        ByteBuf body = response.content();
        while (body.readableBytes() > SLICE_BYTES) {
            context.write(new DefaultHttpContent(body.readRetainedSlice(SLICE_BYTES)))
                    .addListener(sent -> {
                        if (sent.isSuccess()) {
                            memory.awaitClient(SLICE_BYTES, peer::cutOff);
                        }
                    });
        }
        return new DefaultLastHttpContent(body);
    }

    private void sent(ChannelHandlerContext context, boolean keepAlive) {
        memory.close();
        if (keepAlive) {
            timeouts.await();
            requests.next();
        } else {
            var _ = context.close();
        }
    }

    // The rest of a rejected body may have taken memory after its response.
    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (refused) {
            memory.close();
        }
        context.fireChannelInactive();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        switch (event) {
            case Timeouts.Event.STOPPING -> {
                stopping = true;
                streaming.ifPresent(Thread::interrupt);
            }
            case Timeouts.Event.REQUEST_TOO_SLOW ->
                    refuse(
                            context,
                            Response.error(
                                    408,
                                    "the request took longer than %s ms to arrive: send it at once"
                                            .formatted(timeouts.limits().request().toMillis())));
            default -> {}
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof TooLongHttpContentException) {
            refuse(
                    context,
                    Response.error(
                            413,
                            "the body is over the limit of %s bytes: send less at once"
                                    .formatted(timeouts.limits().bodyBytes())));
        } else if (cause instanceof RefusedException refusal) {
            refuse(context, refusal.response().with(RETRY_AFTER, "1"));
        } else {
            var _ = context.close(); // the client disconnected, or did not read the response
        }
    }
}
