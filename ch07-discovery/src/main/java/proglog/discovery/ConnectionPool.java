package proglog.discovery;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import proglog.HostPort;
import proglog.security.MutualTls;

/// The connections to other nodes: one for each address, opened when it is first used, and kept
/// until it fails. Thread-safe.
final class ConnectionPool {

    private static final int CONNECT_MILLIS = 1000;
    private static final int READY_MILLIS = 2000;
    private static final WriteBufferWaterMark QUEUE = new WriteBufferWaterMark(1 << 19, 1 << 20);

    private final Map<String, OutboundConnection> byAddress = new ConcurrentHashMap<>();
    private final Map<String, Hello> met = new ConcurrentHashMap<>(); // by address
    private final EventLoopGroup loops;
    private final MutualTls tls;
    private final Greetings greetings;
    private final ConnectionLog connectionLog;
    private volatile boolean closed; // close writes it

    ConnectionPool(
            EventLoopGroup loops, MutualTls tls, Greetings greetings, ConnectionLog connectionLog) {
        this.loops = loops;
        this.tls = tls;
        this.greetings = greetings;
        this.connectionLog = connectionLog;
    }

    /// The connection to `address`. Opens one if there is none.
    OutboundConnection to(String address) {
        OutboundConnection connection =
                byAddress.computeIfAbsent(address, _ -> new OutboundConnection(greetings));
        if (connection.begin()) {
            watch(address, connection);
            if (closed) {
                connection.close(new IOException("this node is closed"));
            } else {
                Thread.ofVirtual()
                        .name("connect-" + address)
                        .start(() -> connect(address, connection));
            }
        }
        return connection;
    }

    private void watch(String address, OutboundConnection connection) {
        var _ = connection.ended().thenRun(() -> byAddress.remove(address, connection));
        var _ =
                connection
                        .ready()
                        .orTimeout(READY_MILLIS, TimeUnit.MILLISECONDS)
                        .whenComplete((_, failure) -> log(address, connection, failure));
    }

    private void log(String address, OutboundConnection connection, @Nullable Throwable failure) {
        connection.other().ifPresent(hello -> met.put(address, hello));
        if (failure == null || failure instanceof OutboundConnection.ItselfException) {
            connectionLog.reached(address);
            return;
        }
        IOException reason =
                failure instanceof TimeoutException
                        ? new IOException("no response in time", failure)
                        : new IOException(Reason.of(failure), failure);
        connection.close(reason);
        if (!closed && !greetings.configured().hasLeft(address)) {
            connectionLog.unreachable(address, String.valueOf(reason.getMessage()));
        }
    }

    private void connect(String address, OutboundConnection connection) {
        try {
            HostPort place = HostPort.parse(address);
            connect(place, ipAddress(place), connection);
        } catch (UnknownHostException | IllegalArgumentException failure) {
            connection.close(new IOException(Reason.of(failure), failure));
        }
    }

    // For a host that was looked up, SeedAddresses gives `name/ip`. This node connects to the IP
    // address,
    // and the certificate there must be for the name.
    private static InetSocketAddress ipAddress(HostPort place) throws UnknownHostException {
        String host = place.host();
        return new InetSocketAddress(
                InetAddress.getByName(host.substring(host.indexOf('/') + 1)), place.port());
    }

    private static String name(HostPort place) {
        int slash = place.host().indexOf('/');
        return slash < 0 ? place.host() : place.host().substring(0, slash);
    }

    private void connect(HostPort place, InetSocketAddress there, OutboundConnection connection) {
        ChannelFuture connected =
                new Bootstrap()
                        .group(loops)
                        .channel(NioSocketChannel.class)
                        .option(ChannelOption.TCP_NODELAY, true)
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                        .option(ChannelOption.WRITE_BUFFER_WATER_MARK, QUEUE)
                        .handler(
                                new ChannelInitializer<SocketChannel>() {
                                    @Override
                                    protected void initChannel(SocketChannel channel) {
                                        channel.pipeline()
                                                .addLast(tls.callPeer(name(place), place.port()));
                                        PeerFrameCodec.addTo(channel.pipeline());
                                        channel.pipeline().addLast(connection);
                                    }
                                })
                        .connect(there);
        connected.addListener(done -> {
            if (!done.isSuccess()) {
                connection.close(new IOException(Reason.of(done.cause()), done.cause()));
            }
        });
    }

    /// The addresses at which a node has responded.
    Set<String> met() {
        return Set.copyOf(met.keySet());
    }

    /// The node that responded last at `address`.
    Optional<Hello> met(String address) {
        return Optional.ofNullable(met.get(address));
    }

    void close() {
        closed = true;
        byAddress
                .values()
                .forEach(connection -> connection.close(new IOException("this node is closed")));
    }
}
