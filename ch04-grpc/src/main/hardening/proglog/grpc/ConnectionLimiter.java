package proglog.grpc;

import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Closes a new connection at once when there are too many, in total or from its address.
///
/// It sees a connection as soon as Netty has accepted it, before TLS and HTTP/2 cost anything. For
/// many threads.
@Sharable
final class ConnectionLimiter extends ChannelInboundHandlerAdapter {

    private static final Logger logger = LoggerFactory.getLogger(ConnectionLimiter.class);

    private final int maxConnections;
    private final int maxPerAddress;
    private final AtomicInteger open = new AtomicInteger();
    private final Map<InetAddress, Integer> openByAddress = new ConcurrentHashMap<>();
    private final AtomicBoolean isLogged = new AtomicBoolean(); // a flood is logged once

    ConnectionLimiter(ServerLimits limits) {
        this.maxConnections = limits.connections();
        this.maxPerAddress = limits.connectionsPerAddress();
    }

    /// Applies the limits for connections to `builder`.
    static NettyServerBuilder install(
            NettyServerBuilder builder,
            ServerLimits limits,
            Supplier<NioServerSocketChannel> port) {
        ConnectionLimiter limiter = new ConnectionLimiter(limits);
        return builder.channelFactory(
                        () -> {
                            NioServerSocketChannel listener = port.get();
                            listener.pipeline().addLast(limiter);
                            return listener;
                        })
                .maxConcurrentCallsPerConnection(limits.callsPerConnection())
                .maxRstFramesPerWindow(limits.resetsPerSecond(), 1)
                .handshakeTimeout(limits.handshakeTime().toMillis(), TimeUnit.MILLISECONDS)
                .maxConnectionIdle(limits.idleTime().toMillis(), TimeUnit.MILLISECONDS)
                .maxConnectionAge(limits.connectionAge().toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTime(limits.pingInterval().toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(limits.pingTimeout().toMillis(), TimeUnit.MILLISECONDS)
                // Clients ping every 10 s at most, but two pings may arrive closer together.
                .permitKeepAliveTime(5, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Channel connection = (Channel) message;
        SocketAddress remote = connection.remoteAddress();
        if (!(remote instanceof InetSocketAddress peer) || !admit(peer.getAddress())) {
            connection.unsafe().closeForcibly();
            return;
        }
        connection.closeFuture().addListener(_ -> release(peer.getAddress()));
        context.fireChannelRead(connection);
    }

    private boolean admit(InetAddress address) {
        int total = open.incrementAndGet();
        int ofAddress = openByAddress.merge(address, 1, Integer::sum);
        if (total <= maxConnections && ofAddress <= maxPerAddress) {
            return true;
        }
        release(address);
        if (isLogged.compareAndSet(false, true)) {
            logger.warn(
                    "rejecting connections from {}: it has {} of {} allowed, all clients {} of {}",
                    address.getHostAddress(),
                    ofAddress - 1,
                    maxPerAddress,
                    total - 1,
                    maxConnections);
        }
        return false;
    }

    private void release(InetAddress address) {
        int total = open.decrementAndGet();
        Integer ofAddress =
                openByAddress.computeIfPresent(
                        address, (_, count) -> count == 1 ? null : count - 1);
        if (total <= maxConnections / 2 && (ofAddress == null || ofAddress <= maxPerAddress / 2)) {
            isLogged.set(false); // the next flood is another one
        }
    }

    /// How many connections are open.
    int open() {
        return open.get();
    }
}
