package proglog.grpc;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import proglog.CommitLog;

/// Servers and channels on the loopback address. It closes all of them in reverse order.
public final class Loopback implements AutoCloseable {

    private final Deque<Runnable> closing = new ArrayDeque<>();

    /// A free port on 127.0.0.1.
    static InetSocketAddress anyPort() {
        return new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
    }

    /// Starts the server of `builder`.
    public LogServer start(LogServer.Builder builder) {
        try {
            LogServer server = builder.start(anyPort());
            closing.push(server::close);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A server of `log`.
    public LogServer serve(CommitLog log) {
        return start(LogServer.builder().serve(new LogService(log)));
    }

    /// A channel to `server`.
    ManagedChannel channel(LogServer server) {
        return channel(server.address());
    }

    /// A channel to `address`.
    public ManagedChannel channel(InetSocketAddress address) {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(address)
                        .usePlaintext()
                        .maxInboundMessageSize(ServerLimits.standard().messageBytes())
                        .build();
        closing.push(channel::shutdownNow);
        return channel;
    }

    /// A channel with a flow control window of 16 KiB, which few responses fill.
    ManagedChannel narrowChannel(InetSocketAddress address) {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(address)
                        .usePlaintext()
                        .flowControlWindow(16 * 1024)
                        .build();
        closing.push(channel::shutdownNow);
        return channel;
    }

    /// A channel to a server by its name.
    ManagedChannel channel(String host, int port) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(host, port).usePlaintext().build();
        closing.push(channel::shutdownNow);
        return channel;
    }

    /// Runs `close` after everything that is started later was closed.
    void closeLast(Runnable close) {
        closing.push(close);
    }

    /// A relay to `server` that can break its connections.
    Relay relay(LogServer server) {
        Relay relay = Relay.to(server.address());
        closing.push(relay::close);
        return relay;
    }

    /// A client of a server of `log`.
    RemoteLog remote(CommitLog log) {
        return new RemoteLog(channel(serve(log)));
    }

    @Override
    public void close() {
        while (!closing.isEmpty()) {
            closing.pop().run();
        }
    }
}
