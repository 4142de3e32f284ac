package proglog.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.limits.ConnectionSlots;
import proglog.limits.LogThrottle;
import proglog.text.VisibleText;

/// Closes an idle connection, or else the new one, when there are too many, in total or from one
/// address.
///
/// It sees a connection as soon as Netty has accepted it, before TLS and HTTP/2 cost anything.
/// Thread-safe.
@Sharable
final class ConnectionLimiter extends ChannelInboundHandlerAdapter {

    private static final Logger logger = LoggerFactory.getLogger(ConnectionLimiter.class);

    private static final String ANONYMOUS = "a client without a certificate";
    private static final Duration IDLE = Duration.ofMillis(500); // then a new one may replace it

    private final LogThrottle log = new LogThrottle(logger::warn);
    private final ConnectionSlots slots;
    private final Map<SocketAddress, Peer> peers = new ConcurrentHashMap<>();

    /// The client of a connection. Thread-safe.
    final class Peer {

        private final Channel connection;
        private final InetSocketAddress address;
        private final ConnectionSlots.Slot slot;
        private final TrafficCounter traffic = new TrafficCounter();
        private volatile String name = ""; // from its first call on

        private Peer(Channel connection, InetSocketAddress address, ConnectionSlots.Slot slot) {
            this.connection = connection;
            this.address = address;
            this.slot = slot;
        }

        TrafficCounter traffic() {
            return traffic;
        }

        /// Notes a message.
        void use() {
            slot.use(name);
        }

        /// Closes the connection, and logs why.
        void cutOff(String reason) {
            if (connection.isOpen()) {
                log.log(
                        name,
                        () ->
                                "closing the connection of %s at %s: %s"
                                        .formatted(name, HostPort.of(address), reason));
                disconnect(connection);
            }
        }
    }

    ConnectionLimiter(ServerLimits limits) {
        this.slots =
                new ConnectionSlots(
                        limits.connections(), limits.connectionsPerAddress(), IDLE, log);
    }

    double usage() {
        return slots.usage();
    }

    /// Applies the limits for connections to `builder`.
    NettyServerBuilder install(
            NettyServerBuilder builder,
            ServerLimits limits,
            Supplier<NioServerSocketChannel> port) {
        return builder.channelFactory(
                        () -> {
                            NioServerSocketChannel listener = port.get();
                            listener.pipeline().addLast(this);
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
        Optional<Peer> admitted =
                connection.remoteAddress() instanceof InetSocketAddress address
                        ? slots.admit(address, () -> disconnect(connection))
                                .map(slot -> new Peer(connection, address, slot))
                        : Optional.empty();
        if (admitted.isEmpty()) {
            connection.unsafe().closeForcibly();
            return;
        }
        Peer peer = admitted.get();
        peers.put(peer.address, peer);
        connection.pipeline().addFirst(peer.traffic);
        connection
                .closeFuture()
                .addListener(_ -> {
                    peers.remove(peer.address, peer);
                    peer.slot.close();
                });
        context.fireChannelRead(connection);
    }

    // Past the pipeline, in which gRPC and TLS would first wait for the client to read.
    private static void disconnect(Channel connection) {
        connection.eventLoop().execute(() -> connection.unsafe().close(connection.newPromise()));
    }

    /// The client of the call with `attributes`; empty if it is gone.
    Optional<Peer> peer(Attributes attributes) {
        Optional<Peer> found =
                Optional.ofNullable(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
                        .map(peers::get);
        found.filter(peer -> peer.name.isEmpty()).ifPresent(peer -> peer.name = name(attributes));
        return found;
    }

    private static String name(Attributes attributes) {
        SSLSession tls = attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        try {
            return tls == null ? ANONYMOUS : VisibleText.escape(tls.getPeerPrincipal().getName());
        } catch (SSLPeerUnverifiedException _) {
            return ANONYMOUS;
        }
    }

    /// How many connections are open.
    int open() {
        return slots.taken();
    }
}
