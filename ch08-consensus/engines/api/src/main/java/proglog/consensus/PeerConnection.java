package proglog.consensus;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.grpc.HostResolverProvider;
import proglog.security.MutualTls;

/// The connection below the [PeerChannel]s to one other node. It connects on use, and reconnects on
/// the next use after a failure: gRPC by itself would wait for up to two minutes. Thread-safe.
///
/// It logs once that the node is unreachable, and once that it is back.
final class PeerConnection extends Channel {

    private static final Logger logger = LoggerFactory.getLogger(PeerConnection.class);
    private static final int MESSAGE_BYTES = 64 * 1024 * 1024;
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long LONGEST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long MISSING_NODE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final String address;
    private final Supplier<String> clusterId;
    private final ManagedChannel channel;
    private final LinkClient links;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isMissing = new AtomicBoolean(); // and that was logged
    private final AtomicInteger failures = new AtomicInteger(); // since there was a connection
    private final AtomicLong nextRetry = new AtomicLong(System.nanoTime());
    private final AtomicLong entryBytes = new AtomicLong();
    private final ResponseTimes responseTimes = new ResponseTimes();
    private volatile long heardNanos = System.nanoTime(); // of the last response
    private volatile long abandonedNanos = heardNanos; // when it last gave up a connection
    private volatile boolean offersLinks; // as its last response said

    private PeerConnection(
            String address, Supplier<String> clusterId, ManagedChannel channel, LinkClient links) {
        this.address = address;
        this.clusterId = clusterId;
        this.channel = channel;
        this.links = links;
    }

    static PeerConnection to(
            String address,
            MutualTls tls,
            Supplier<String> clusterId,
            List<ClientInterceptor> outgoing,
            LinkClient links) {
        ManagedChannel channel =
                NettyChannelBuilder.forTarget(
                                HostResolverProvider.target(address), tls.peerClient())
                        .maxInboundMessageSize(MESSAGE_BYTES)
                        // A node may lose its power, and come back soon.
                        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, 1_000)
                        .keepAliveTime(10, TimeUnit.SECONDS)
                        .keepAliveTimeout(2, TimeUnit.SECONDS)
                        // The JVM's proxy is for the web, and cannot reach the nodes.
                        .proxyDetector(_ -> null)
                        .disableRetry()
                        .intercept(outgoing)
                        .build();
        PeerConnection peer = new PeerConnection(address, clusterId, channel, links);
        peer.watch(channel.getState(false));
        return peer;
    }

    private void watch(ConnectivityState from) {
        channel.notifyWhenStateChanged(
                from,
                () -> {
                    ConnectivityState to = channel.getState(false);
                    if (to == ConnectivityState.READY) {
                        failures.set(0);
                        listeners.forEach(Runnable::run);
                    } else {
                        offersLinks = false; // the node may come back in another version
                    }
                    if (to != ConnectivityState.SHUTDOWN) {
                        watch(to);
                    }
                });
    }

    /// The listeners that run each time the connection is established.
    List<Runnable> listeners() {
        return listeners;
    }

    boolean connect() {
        ConnectivityState state = channel.getState(true);
        if (state == ConnectivityState.TRANSIENT_FAILURE) {
            long now = System.nanoTime();
            long due = nextRetry.get();
            if (now - due >= 0
                    && nextRetry.compareAndSet(due, now + retryNanos(failures.get() + 1))) {
                failures.incrementAndGet();
                channel.resetConnectBackoff();
            }
        }
        return state == ConnectivityState.READY;
    }

    /// The backoff between two attempts to connect. It grows after each failure, because a failed
    /// TLS handshake costs the other node as much as a successful one.
    static long retryNanos(int failures) {
        int doublings = Math.clamp(failures - 1L, 0, 10);
        return Math.min(FIRST_RETRY_NANOS << doublings, LONGEST_RETRY_NANOS);
    }

    boolean awaitConnected(Duration timeout) {
        boolean isMissed = failures.get() > 0;
        long patience =
                isMissed ? Math.min(timeout.toNanos(), MISSING_NODE_NANOS) : timeout.toNanos();
        long begin = System.nanoTime();
        while (!connect()) {
            if (System.nanoTime() - begin > patience || (!isMissed && failures.get() > 0)) {
                return false;
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return true;
    }

    void openLink(String group, Function<PeerLink, PeerLink.Receiver> receivers) {
        if (offersLinks) {
            links.open(group, receivers);
        }
    }

    AtomicLong entryBytes() {
        return entryBytes;
    }

    ResponseTimes responseTimes() {
        return responseTimes;
    }

    boolean offersLinks() {
        return offersLinks;
    }

    boolean isConnected() {
        return channel.getState(false) == ConnectivityState.READY;
    }

    /// Whether no call has got a response for a while.
    boolean isSilent() {
        return Math.min(silence().toNanos(), System.nanoTime() - abandonedNanos) > SILENCE_NANOS;
    }

    Duration silence() {
        return Duration.ofNanos(System.nanoTime() - heardNanos);
    }

    void abandon() {
        abandonedNanos = System.nanoTime(); // the next connection gets the same time
        missing("it does not respond");
        channel.enterIdle();
        links.abandon();
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        connect();
        return new SimpleForwardingClientCall<>(channel.newCall(method, options)) {

            @Override
            public void start(Listener<A> listener, Metadata headers) {
                headers.put(ClusterIdCheck.KEY, clusterId.get());
                super.start(new Watched<>(listener), headers);
            }
        };
    }

    @Override
    public String authority() {
        return channel.authority();
    }

    private final class Watched<A> extends SimpleForwardingClientCallListener<A> {

        Watched(ClientCall.Listener<A> listener) {
            super(listener);
        }

        @Override
        public void onHeaders(Metadata headers) {
            reached();
            offersLinks = LinkServer.VERSION.equals(headers.get(LinkServer.OFFER));
            super.onHeaders(headers);
        }

        @Override
        public void onMessage(A answer) {
            heardNanos = System.nanoTime();
            super.onMessage(answer);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (trailers.containsKey(ClusterIdCheck.KEY)
                    || (status.getCode() == Status.Code.UNAVAILABLE && !isConnected())) {
                missing(reason(status));
            }
            super.onClose(status, trailers);
        }
    }

    private static String reason(Status status) {
        Throwable cause = status.getCause();
        return cause == null || cause.getMessage() == null
                ? String.valueOf(status.getDescription())
                : cause.getMessage();
    }

    private void missing(String reason) {
        if (!channel.isShutdown() && isMissing.compareAndSet(false, true)) {
            logger.warn("peer at {} is unreachable: {}", address, reason);
        }
    }

    private void reached() {
        if (isMissing.compareAndSet(true, false)) {
            logger.info("peer at {} is back", address);
        }
    }

    void close() {
        channel.shutdownNow();
        links.close();
    }

    void awaitClosed() {
        try {
            if (!channel.awaitTermination(2, TimeUnit.SECONDS)) {
                logger.warn("the connection to {} did not close in time", address);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
