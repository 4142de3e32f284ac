package proglog.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.limits.RequestMemory;

/// An HTTP/1.1 server. Netty reads and writes; each request is handled on its own virtual thread.
/// Thread-safe.
public final class HttpServer implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(HttpServer.class);

    /// How long a stopping server waits for an interrupted handler, and then for the last bytes.
    private static final Duration INTERRUPTED = Duration.ofSeconds(1);

    private final EventLoopGroup loops;
    private final Connections connections;
    private final Channel listener;
    private final AtomicBoolean closed = new AtomicBoolean();

    private HttpServer(EventLoopGroup loops, Connections connections, Channel listener) {
        this.loops = loops;
        this.connections = connections;
        this.listener = listener;
    }

    /// Starts a server on `address`, where port 0 means any free port.
    public static HttpServer start(InetSocketAddress address, HttpLimits limits, Handler handler)
            throws IOException {
        return start(address, limits, handler, Optional.empty(), RequestMemory.ofProcess());
    }

    /// Starts a server that accepts both plaintext and TLS. `entrance` creates the TLS handlers.
    /// The client's certificate is in the [Caller] of a request.
    public static HttpServer start(
            InetSocketAddress address, HttpLimits limits, Handler handler, Entrance entrance)
            throws IOException {
        return start(address, limits, handler, Optional.of(entrance), RequestMemory.ofProcess());
    }

    static HttpServer start(
            InetSocketAddress address,
            HttpLimits limits,
            Handler handler,
            Optional<Entrance> entrance,
            RequestMemory memory)
            throws IOException {
        var loops =
                new MultiThreadIoEventLoopGroup(
                        0, new DefaultThreadFactory("http-io"), NioIoHandler.newFactory());
        Connections connections = new Connections(limits, handler, entrance, memory);
        ChannelFuture bound =
                new ServerBootstrap()
                        .group(loops)
                        .channel(NioServerSocketChannel.class)
                        .option(ChannelOption.SO_BACKLOG, 1024)
                        .childOption(ChannelOption.AUTO_READ, false)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childHandler(connections)
                        .bind(address)
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            var _ = loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            throw new IOException("cannot listen on " + HostPort.of(address), bound.cause());
        }
        HttpServer server = new HttpServer(loops, connections, bound.channel());
        logger.info("listening on http://{}", HostPort.of(server.address()));
        return server;
    }

    /// The address with the actual port.
    public InetSocketAddress address() {
        return (InetSocketAddress) listener.localAddress();
    }

    /// The number of open connections.
    public int connections() {
        return connections.count();
    }

    /// Rejects new requests, responds to those in flight, and stops. Closing again does nothing.
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            listener.close().awaitUninterruptibly();
            // A loop that shuts down rejects the accepted connections that it has yet to register.
            for (EventExecutor loop : loops) {
                loop.submit(() -> {}).awaitUninterruptibly(INTERRUPTED.toMillis());
            }
            connections.stop(INTERRUPTED);
            loops.shutdownGracefully(0, INTERRUPTED.toMillis(), TimeUnit.MILLISECONDS)
                    .awaitUninterruptibly();
            logger.info("stopped");
        }
    }
}
