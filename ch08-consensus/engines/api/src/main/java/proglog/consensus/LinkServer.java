package proglog.consensus;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Offers links in the headers of gRPC's responses, and serves the links that other nodes then
/// open. Thread-safe.
final class LinkServer implements ServerInterceptor, AutoCloseable {

    /// The header of the offer. Its value is the version of the link protocol.
    static final Metadata.Key<String> OFFER =
            Metadata.Key.of("proglog-links", Metadata.ASCII_STRING_MARSHALLER);

    static final String VERSION = "1";

    /// Each node opens one link. A node that is rejected falls back to gRPC.
    static final int MAX_LINKS = 32;

    private static final Logger logger = LoggerFactory.getLogger(LinkServer.class);

    private final Supplier<String> clusterId;
    private final Function<PeerLink, PeerLink.Receiver> receivers;
    private final Groups groups;
    private final BooleanSupplier isOpen;
    private final Semaphore room = new Semaphore(MAX_LINKS);
    private final Set<SharedLink> links = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed; // set once, by close

    /// @param isOpen whether links are offered and accepted now
    LinkServer(
            Supplier<String> clusterId,
            Function<PeerLink, PeerLink.Receiver> receivers,
            Groups groups,
            BooleanSupplier isOpen) {
        this.isOpen = isOpen;
        this.clusterId = clusterId;
        this.groups = groups;
        this.receivers = receivers;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void sendHeaders(Metadata answer) {
                        if (isOpen.getAsBoolean()) {
                            answer.put(OFFER, VERSION);
                        }
                        super.sendHeaders(answer);
                    }
                },
                headers);
    }

    /// Serves a connection whose certificate is checked and which has sent `greeting`, or closes
    /// it.
    void accept(SocketChannel socket, SSLEngine tls, ByteBuffer greeting) throws IOException {
        if (!isOpen.getAsBoolean()
                || !greeting.equals(PeerLink.greeting(clusterId.get()))
                || !room.tryAcquire()) {
            socket.close();
            return;
        }
        Thread.ofPlatform().daemon().name("link-in").start(() -> serve(socket, tls));
    }

    private void serve(SocketChannel socket, SSLEngine tls) {
        try (socket;
                TlsSocket secure = TlsSocket.on(socket, tls)) {
            SharedLink link = new SharedLink(secure);
            links.add(link);
            try {
                if (!isClosed) {
                    secure.send(PeerLink.greeting(clusterId.get()));
                    link.attach(Groups.NONE, receivers);
                    link.read(group -> prepare(link, group));
                }
            } finally {
                links.remove(link);
            }
        } catch (IOException failure) {
            logger.debug("a link has ended before its first frame", failure);
        } finally {
            room.release();
        }
    }

    private void prepare(SharedLink link, String group) {
        if (!group.equals(Groups.NONE)) {
            groups.receivers(group)
                    .ifPresentOrElse(
                            served -> link.attach(group, served), () -> link.detach(group));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        links.forEach(SharedLink::close);
    }
}
