package proglog.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.timeout.WriteTimeoutHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.limits.ConnectionSlots;
import proglog.limits.LogThrottle;
import proglog.limits.RequestMemory;

/// Sets up new connections and keeps track of the open ones. Thread-safe.
final class Connections extends ChannelInitializer<SocketChannel> {

    private static final Logger logger = LoggerFactory.getLogger(Connections.class);
    private static final Duration IDLE = Duration.ofMillis(500); // then a new one may replace it

    /// How many pipelined requests the codec can track: more than fit into one read of 64 KiB.
    private static final int MAX_PIPELINED = 4096;

    private final HttpLimits limits;
    private final Handler handler;
    private final Optional<Entrance> entrance;
    private final RequestMemory memory;
    private final RequestThreads threads = new RequestThreads();
    private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final LogThrottle log = new LogThrottle(logger::info);
    private final ConnectionSlots slots;
    private volatile boolean stopping; // written by stop

    Connections(
            HttpLimits limits, Handler handler, Optional<Entrance> entrance, RequestMemory memory) {
        this.limits = limits;
        this.handler = handler;
        this.entrance = entrance;
        this.memory = memory;
        this.slots = new ConnectionSlots(limits.connections(), limits.connections(), IDLE, log);
    }

    int count() {
        return open.size();
    }

    @Override
    protected void initChannel(SocketChannel channel) {
        Optional<ConnectionSlots.Slot> slot =
                slots.admit(
                        channel.remoteAddress(),
                        () -> {
                            var _ = channel.close();
                        });
        slot.ifPresent(taken -> channel.closeFuture().addListener(_ -> taken.close()));
        open.add(channel);
        if (stopping) {
            var _ = channel.close();
        } else if (slot.isEmpty()) {
            refuse(channel);
        } else {
            addHandlers(channel, new Peer(channel, slot.get(), log));
        }
    }

    // Incoming data passes the handlers from top to bottom, outgoing data from bottom to top.
    private void addHandlers(SocketChannel channel, Peer peer) {
        Timeouts timeouts = new Timeouts(limits);
        RequestFlowControl requests = new RequestFlowControl();
        RequestMemory.Reservation reservation = memory.reservation();
        entrance.ifPresent(tls -> channel.pipeline().addLast(new OptionalTls(tls)));
        channel.pipeline()
                .addLast(timeouts)
                .addLast(new LingeringClose())
                .addLast(new WriteTimeoutHandler(limits.write().toNanos(), TimeUnit.NANOSECONDS))
                .addLast(new HttpServerCodec(decoding(), MAX_PIPELINED))
                .addLast(requests)
                .addLast(new HttpServerKeepAliveHandler())
                .addLast(new BodyMemoryLimiter(reservation, peer))
                .addLast(new BodyAggregator(limits.bodyBytes()))
                .addLast(new Connection(handler, threads, timeouts, requests, reservation, peer));
    }

    // The last four are the defaults. They are here because they protect against request smuggling.
    private HttpDecoderConfig decoding() {
        return new HttpDecoderConfig()
                .setMaxInitialLineLength(limits.headerBytes())
                .setMaxHeaderSize(limits.headerBytes())
                .setValidateHeaders(true)
                .setAllowDuplicateContentLengths(false)
                .setStrictLineParsing(true)
                .setUseRfc9112TransferEncoding(true);
    }

    private void refuse(SocketChannel channel) {
        var response =
                MessageConverter.toNetty(
                        Response.error(
                                503,
                                "too many connections: the limit is %s; close some, or try again"
                                        .formatted(limits.connections())));
        HttpUtil.setKeepAlive(response, false);
        channel.pipeline().addLast(new HttpResponseEncoder());
        channel.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    /// Closes idle connections and waits for the requests in flight. After [HttpLimits#stop] it
    /// interrupts them, and waits for each up to `interrupted`.
    void stop(Duration interrupted) {
        stopping = true;
        for (Channel channel : open) {
            channel.pipeline().fireUserEventTriggered(Timeouts.Event.STOPPING);
        }
        open.newCloseFuture().awaitUninterruptibly(limits.stop().toMillis());
        threads.stop(interrupted);
    }
}
