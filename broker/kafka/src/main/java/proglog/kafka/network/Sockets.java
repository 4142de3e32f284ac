package proglog.kafka.network;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import proglog.HostPort;
import proglog.kafka.network.KafkaListener.Protocol;

/// The server sockets of a node's listeners, and the event loops that they share. One thread binds
/// and then opens them.
public final class Sockets implements AutoCloseable {

    // Operators know the lines of the port under this name.
    private static final Logger logger = LoggerFactory.getLogger("proglog.kafka.KafkaPort");
    private static final Duration STOP = Duration.ofSeconds(1);

    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(
                    Runtime.getRuntime().availableProcessors(),
                    new DefaultThreadFactory("kafka-io", true),
                    NioIoHandler.newFactory());
    private final Map<Channel, Listener> bound = new LinkedHashMap<>(); // constant once open
    private volatile BiConsumer<Listener, Channel> accept = (_, _) -> {}; // set by open

    /// Takes the addresses of all `listeners`, but accepts no connection yet.
    public Listeners bind(List<Listener> listeners) throws IOException {
        for (Listener listener : listeners) {
            ChannelFuture socket = bootstrap().bind(listener.bind()).awaitUninterruptibly();
            if (!socket.isSuccess()) {
                throw new IOException(
                        "cannot listen on %s, %s: %s"
                                .formatted(
                                        HostPort.of(listener.bind()),
                                        listener.name().equals(KafkaListener.OF_KAFKA_PORT)
                                                ? "the kafka-port"
                                                : "the Kafka listener " + listener.name(),
                                        socket.cause().getMessage()),
                        socket.cause());
            }
            int port = ((InetSocketAddress) socket.channel().localAddress()).getPort();
            bound.put(socket.channel(), listener.boundTo(port));
        }
        return new Listeners(List.copyOf(bound.values()));
    }

    private ServerBootstrap bootstrap() {
        return new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(
                        new ChannelInitializer<>() {
                            @Override
                            protected void initChannel(Channel channel) {
                                accept.accept(
                                        Objects.requireNonNull(bound.get(channel.parent())),
                                        channel);
                            }
                        });
    }

    /// Hands each new connection to `accept`, on its event loop.
    public void open(BiConsumer<Listener, Channel> accept) {
        this.accept = accept;
        bound.forEach((socket, listener) -> {
            socket.config().setAutoRead(true);
            boolean isExposed =
                    listener.protocol() == Protocol.PLAINTEXT
                            || listener.protocol() == Protocol.SASL_PLAINTEXT;
            logger.atLevel(isExposed ? Level.WARN : Level.INFO).log(listener.description());
        });
    }

    /// Closes the sockets and all their connections.
    @Override
    public void close() {
        loops.shutdownGracefully(0, STOP.toMillis(), TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(2 * STOP.toMillis());
    }
}
