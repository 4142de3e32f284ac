package proglog.discovery;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.TimeUnit;
import proglog.HostPort;
import proglog.security.MutualTls;

/// Sends frames between the nodes of a cluster, over mutual TLS. Thread-safe.
///
/// TLS rejects callers without a node's certificate. [HandshakeCheck] rejects nodes of another
/// cluster, and those whose name is taken. No request of a rejected caller is read.
final class Transport implements AutoCloseable {

    private static final int BACKLOG = 128;
    private static final int IDLE_SECONDS = 60;

    private final EventLoopGroup loops;
    private final Channel listener;
    private final RequestHandlers handlers;
    private final ConnectionPool connections;

    private Transport(
            EventLoopGroup loops,
            Channel listener,
            RequestHandlers handlers,
            ConnectionPool connections) {
        this.loops = loops;
        this.listener = listener;
        this.handlers = handlers;
        this.connections = connections;
    }

    /// Binds the port. Connections are accepted from [#start] on.
    static ServerSocketChannel listen(HostPort bind) throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open();
        try {
            listener.bind(
                    new InetSocketAddress(InetAddress.getByName(bind.host()), bind.port()),
                    BACKLOG);
            return listener;
        } catch (IOException | RuntimeException failure) {
            listener.close();
            throw new IOException(
                    "cannot listen on %s: %s".formatted(bind, Reason.ofListening(failure)),
                    failure);
        }
    }

    /// Starts to accept connections at `listener`.
    static Transport start(ServerSocketChannel listener, MutualTls tls, Greetings greetings) {
        EventLoopGroup loops =
                new MultiThreadIoEventLoopGroup(
                        1, new DefaultThreadFactory("gossip-io"), NioIoHandler.newFactory());
        RequestHandlers handlers = new RequestHandlers();
        ConnectionLog connectionLog = new ConnectionLog();
        ChannelFuture registered =
                new ServerBootstrap()
                        .group(loops)
                        .channelFactory(() -> new NioServerSocketChannel(listener))
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childHandler(
                                new ChannelInitializer<SocketChannel>() {
                                    @Override
                                    protected void initChannel(SocketChannel channel) {
                                        channel.pipeline()
                                                .addLast(
                                                        tls.acceptPeer(Thread::startVirtualThread));
                                        PeerFrameCodec.addTo(channel.pipeline());
                                        channel.pipeline()
                                                .addLast(
                                                        new ReadTimeoutHandler(IDLE_SECONDS),
                                                        new InboundConnection(
                                                                greetings,
                                                                handlers,
                                                                connectionLog));
                                    }
                                })
                        .register()
                        .syncUninterruptibly();
        return new Transport(
                loops,
                registered.channel(),
                handlers,
                new ConnectionPool(loops, tls, greetings, connectionLog));
    }

    /// The connections to other nodes.
    ConnectionPool connections() {
        return connections;
    }

    /// The handlers of incoming requests and messages.
    RequestHandlers handlers() {
        return handlers;
    }

    /// Ends every connection, and waits for its threads.
    @Override
    public void close() {
        // Before the event loop ends, because a connection that is accepted at that moment would
        // keep the port.
        listener.close().awaitUninterruptibly();
        connections.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
