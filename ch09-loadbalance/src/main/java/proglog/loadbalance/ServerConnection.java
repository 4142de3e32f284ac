package proglog.loadbalance;

import com.google.common.net.InetAddresses;
import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancer.CreateSubchannelArgs;
import io.grpc.LoadBalancer.Helper;
import io.grpc.LoadBalancer.Subchannel;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import proglog.HostPort;
import proglog.grpc.Reasons;

/// The balancer's connection to one server. It connects before there are calls, and again when the
/// connection is lost, because every server may be the next leader. For the balancer's
/// synchronization context only.
final class ServerConnection {

    // gRPC's own pauses grow to two minutes. The server may be the leader by then.
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    // The followers of a dead leader know it by then, and calls wait for its successor.
    private static final Duration UNREACHABLE = Duration.ofMillis(1_500);

    private final Helper helper;
    private final EquivalentAddressGroup server;
    private final Subchannel subchannel;
    private final Runnable whenChanged;
    private final RetryTimer retries;
    private final Silence silence;
    private ConnectivityState state = ConnectivityState.IDLE;
    private long downSinceNanos = System.nanoTime(); // while it is not ready
    private boolean isNew = true;
    private Optional<Status> refusal = Optional.empty();

    private ServerConnection(
            Helper helper,
            EquivalentAddressGroup server,
            Subchannel subchannel,
            Runnable whenChanged,
            RetryTimer retries) {
        this.helper = helper;
        this.server = server;
        this.subchannel = subchannel;
        this.whenChanged = whenChanged;
        this.retries = retries;
        this.silence = new Silence(subchannel::asChannel, System::nanoTime);
    }

    /// Starts to connect to `server`. Runs `whenChanged` after each change of its state.
    static ServerConnection open(
            Helper helper,
            EquivalentAddressGroup server,
            Runnable whenChanged,
            RandomGenerator random) {
        Subchannel subchannel =
                helper.createSubchannel(
                        CreateSubchannelArgs.newBuilder()
                                .setAddresses(server)
                                .addOption(LoadBalancer.DISABLE_SUBCHANNEL_RECONNECT_KEY, true)
                                .build());
        RetryTimer retries =
                new RetryTimer(
                        helper.getSynchronizationContext(),
                        helper.getScheduledExecutorService(),
                        random);
        ServerConnection connection =
                new ServerConnection(helper, server, subchannel, whenChanged, retries);
        subchannel.start(connection::changed);
        connection.connect();
        return connection;
    }

    Subchannel subchannel() {
        return subchannel;
    }

    String address() {
        return Roles.address(server);
    }

    ConnectivityState state() {
        return state;
    }

    boolean isReady() {
        return state == ConnectivityState.READY;
    }

    /// Whether its first attempt has no result yet.
    boolean isNew() {
        return isNew;
    }

    /// Whether its attempts have failed for some time.
    boolean isUnreachable() {
        return !isReady() && !isNew && System.nanoTime() - downSinceNanos >= UNREACHABLE.toNanos();
    }

    Silence silence() {
        return silence;
    }

    /// Why the TLS handshake is rejected, if it is.
    Optional<Status> refusal() {
        return refusal;
    }

    /// Ends a pause before the next attempt.
    void retryNow() {
        retries.reset();
        retries.runNow();
    }

    // gRPC takes IP addresses only. A name is looked up each time: it may lead to another machine.
    private void connect() {
        HostPort place = HostPort.parse(Roles.address(server));
        literal(place.host())
                .ifPresentOrElse(
                        ip -> connect(List.of(new InetSocketAddress(ip, place.port()))),
                        () -> Thread.ofVirtual().name("look-up").start(() -> lookUp(place)));
    }

    private static Optional<InetAddress> literal(String host) {
        return InetAddresses.isInetAddress(host)
                ? Optional.of(InetAddresses.forString(host))
                : Optional.empty();
    }

    private void lookUp(HostPort place) {
        try {
            List<SocketAddress> found =
                    Arrays.stream(InetAddress.getAllByName(place.host()))
                            .<SocketAddress>map(one -> new InetSocketAddress(one, place.port()))
                            .toList();
            helper.getSynchronizationContext().execute(() -> connect(found));
        } catch (UnknownHostException unknown) {
            Status failure =
                    Status.UNAVAILABLE
                            .withDescription("%s is not known".formatted(place.host()))
                            .withCause(unknown);
            helper.getSynchronizationContext()
                    .execute(() -> changed(ConnectivityStateInfo.forTransientFailure(failure)));
        }
    }

    private void connect(List<SocketAddress> found) {
        if (state != ConnectivityState.SHUTDOWN) {
            subchannel.updateAddresses(
                    List.of(new EquivalentAddressGroup(found, server.getAttributes())));
            subchannel.requestConnection();
        }
    }

    private void changed(ConnectivityStateInfo now) {
        ConnectivityState before = state;
        if (before == ConnectivityState.SHUTDOWN) {
            return;
        }
        if (before == ConnectivityState.READY) {
            downSinceNanos = System.nanoTime();
        }
        state = now.getState();
        switch (state) {
            case READY -> {
                isNew = false;
                refusal = Optional.empty();
                retries.reset();
            }
            case TRANSIENT_FAILURE -> {
                isNew = false;
                noteRefusal(now.getStatus());
                retryLater();
                helper.refreshNameResolution();
            }
            case IDLE -> { // the server has closed the connection
                if (before == ConnectivityState.READY) {
                    retryLater();
                    helper.refreshNameResolution();
                }
            }
            case CONNECTING, SHUTDOWN -> {}
        }
        whenChanged.run();
    }

    // A rejection stays through other failures: the server's close may overtake its alert.
    private void noteRefusal(Status failure) {
        if (TlsRejection.isIn(failure.getCause())) {
            String reason =
                    "no TLS with %s: %s".formatted(Roles.address(server), Reasons.of(failure));
            refusal = Optional.of(TlsRejection.mark(Status.UNAVAILABLE.withDescription(reason)));
        } else if (TlsRejection.isRuledOutBy(failure.getCause())) {
            refusal = Optional.empty();
        }
    }

    private void retryLater() {
        retries.retry(this::connect, MAX_PAUSE);
    }

    /// Takes no more calls. Open calls go on.
    void close() {
        retries.cancel();
        state = ConnectivityState.SHUTDOWN;
        subchannel.shutdown();
    }
}
