package proglog.consensus;

import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.background.BackgroundFailures;
import proglog.security.MutualTls;

/// Opens the link to one other node, and opens it again after it has ended. Thread-safe.
final class LinkClient implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(LinkClient.class);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_DOUBLINGS = 8;
    private static final int FAILURES_TO_LOG = 5; // fewer are usual when a node stops

    private final String address;
    private final MutualTls tls;
    private final Supplier<String> clusterId;
    private final UnaryOperator<Function<PeerLink, PeerLink.Receiver>> interceptor;
    private final AtomicBoolean isBusy = new AtomicBoolean(); // a link is open, or being opened
    // These four are written by the thread that has set `isBusy`.
    private volatile long dueNanos = System.nanoTime();
    private volatile @Nullable AutoCloseable current;
    private volatile @Nullable SharedLink shared;
    private int failures;
    private volatile boolean isClosed; // set once, by close

    LinkClient(
            String address,
            MutualTls tls,
            Supplier<String> clusterId,
            UnaryOperator<Function<PeerLink, PeerLink.Receiver>> interceptor) {
        this.interceptor = interceptor;
        this.address = address;
        this.tls = tls;
        this.clusterId = clusterId;
    }

    /// Gives `group` a link on the open socket. Without an open socket, begins to connect, unless
    /// the last attempt was a moment ago.
    void open(String group, Function<PeerLink, PeerLink.Receiver> receivers) {
        SharedLink now = shared;
        if (now != null && now.isOpen()) {
            if (!now.has(group)) {
                now.attachIfAbsent(group, interceptor.apply(receivers));
            }
        } else if (!isClosed
                && System.nanoTime() - dueNanos >= 0
                && isBusy.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("link-out").start(() -> run(group, receivers));
        }
    }

    private void run(String group, Function<PeerLink, PeerLink.Receiver> receivers) {
        try (SocketChannel socket = watched(SocketChannel.open());
                TlsSocket secure = watched(connect(socket))) {
            greet(secure);
            failures = 0;
            logger.info("entries go to {} over a link", address);
            SharedLink opened = new SharedLink(secure);
            shared = opened;
            if (group.equals(Groups.NONE)) { // another may be closed by now, and asks again if not
                opened.attachIfAbsent(group, interceptor.apply(receivers));
            }
            opened.read(_ -> {});
        } catch (IOException | RuntimeException failure) {
            if (failure instanceof RuntimeException && !isClosed) {
                BackgroundFailures.report("link-out", failure);
            }
            if (++failures == FAILURES_TO_LOG && !isClosed) {
                logger.warn("no link to {}, so entries use gRPC: {}", address, failure.toString());
            }
        } finally {
            dueNanos = System.nanoTime() + (FIRST_PAUSE_NANOS << Math.min(failures, MAX_DOUBLINGS));
            isBusy.set(false);
        }
    }

    private <T extends AutoCloseable> T watched(T connection) {
        current = connection;
        if (isClosed) {
            close();
        }
        return connection;
    }

    private TlsSocket connect(SocketChannel socket) throws IOException {
        HostPort to = HostPort.parse(address);
        socket.socket()
                .connect(new InetSocketAddress(to.host(), to.port()), (int) PATIENCE.toMillis());
        return TlsSocket.on(socket, ((SslHandler) tls.callPeer(to.host(), to.port())).engine());
    }

    private void greet(TlsSocket secure) throws IOException {
        secure.handshake(PATIENCE);
        secure.send(PeerLink.greeting(clusterId.get()));
        ByteBuffer answer = ByteBuffer.allocate(PeerLink.GREETING_BYTES);
        secure.read(answer, PATIENCE);
        if (!answer.flip().equals(PeerLink.greeting(clusterId.get()))) {
            throw new IOException("the peer sent an unexpected greeting");
        }
    }

    /// Ends the open link. The next use opens another.
    void abandon() {
        SharedLink now = shared;
        if (now != null) {
            now.close();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        try (var _ = current) {
            // closes it
        } catch (Exception failure) {
            logger.debug("the link to {} did not close", address, failure);
        }
    }
}
