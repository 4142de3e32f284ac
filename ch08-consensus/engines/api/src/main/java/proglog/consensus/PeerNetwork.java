package proglog.consensus;

import io.grpc.BindableService;
import io.grpc.ClientInterceptor;
import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import proglog.grpc.LogServer;
import proglog.grpc.ServerLimits;
import proglog.security.MutualTls;
import proglog.v1.LogGrpc;

/// The calls between the nodes of one cluster: gRPC over mutual TLS ([MutualTls#peerServer]), with
/// the cluster's id and [ClusterIdentity] in each call. A call with others is rejected. Entries may
/// use a [PeerLink] instead.
///
/// Thread-safe, except [#serve], [#serveLinks], [#intercept], [#start] and [#close], which are for
/// the thread that starts and stops the node. Channels work before the node itself listens.
public final class PeerNetwork implements AutoCloseable {

    private static final int MIB = 1024 * 1024;
    private static final String CLUSTER_ID = "[a-zA-Z][a-zA-Z0-9_-]{0,99}";
    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final ServerLimits LIMITS =
            new ServerLimits(
                    64 * MIB,
                    16 * 1024,
                    4_000,
                    2_000,
                    2_000,
                    2_000,
                    Duration.ofSeconds(10),
                    Duration.ofMinutes(1),
                    FOREVER,
                    FOREVER,
                    Duration.ofSeconds(30),
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(2));

    private final MutualTls tls;
    private final String clusterId;
    private final AtomicReference<String> qualifiedId; // of the whole network, with its identity
    private final String group;
    private final PeerNetwork whole; // this, or that of which this is a group
    private final Groups groups;
    private final LogServer.Builder services;
    private final List<ClientInterceptor> outgoing = new CopyOnWriteArrayList<>();
    private final Map<String, PeerConnection> connections = new ConcurrentHashMap<>();
    private final Map<String, PeerChannel> channels = new ConcurrentHashMap<>();
    private Optional<LogServer> server = Optional.empty(); // by the thread that starts the node
    private Optional<LinkServer> links = Optional.empty(); // the same
    private volatile UnaryOperator<Function<PeerLink, PeerLink.Receiver>> linked = same -> same;
    private volatile BooleanSupplier admitsLinks = () -> true; // set before the start
    private volatile boolean isClosed; // set once, by close

    private PeerNetwork(
            MutualTls tls,
            String clusterId,
            AtomicReference<String> qualifiedId,
            LogServer.Builder services) {
        this.tls = tls;
        this.qualifiedId = qualifiedId;
        this.clusterId = clusterId;
        this.group = Groups.NONE;
        this.whole = this;
        this.groups = new Groups();
        this.services = services.serveAlso(groups);
    }

    private PeerNetwork(PeerNetwork whole, String group) {
        this.tls = whole.tls;
        this.clusterId = group;
        this.qualifiedId = whole.qualifiedId;
        this.group = group;
        this.whole = whole;
        this.groups = whole.groups;
        this.services = whole.services;
    }

    /// Opens the network of the cluster `clusterId`, which does not listen yet.
    public static PeerNetwork open(MutualTls tls, String clusterId) {
        requireId(clusterId);
        AtomicReference<String> qualifiedId = new AtomicReference<>(clusterId);
        return new PeerNetwork(
                tls,
                clusterId,
                qualifiedId,
                LogServer.builder()
                        .credentials(tls.peerServer())
                        .limits(LIMITS)
                        .callers("other nodes")
                        // Bounds the memory for forwarded appends. Raft's messages have a bound of
                        // their own, and must not wait behind the appends that depend on them.
                        .limitMemoryOf(LogGrpc.SERVICE_NAME)
                        // This service only hands its messages to the engine's threads.
                        .handleDirectly("proglog.consensus.Raft")
                        .intercept(new ClusterIdCheck(qualifiedId::get)));
    }

    private static void requireId(String id) {
        if (!id.matches(CLUSTER_ID)) {
            throw new IllegalArgumentException(
                    "cluster id '%s' is not a letter and up to 99 letters, digits, - and _"
                            .formatted(id));
        }
    }

    /// Returns the network of another Raft group, with `name` as its [#clusterId]. The group shares
    /// this network's port and connections, and its calls reach only the group of that name. The
    /// result needs no start, and may add services at any time. Closing it removes those services.
    public PeerNetwork group(String name) {
        requireId(name);
        return new PeerNetwork(whole, name);
    }

    private boolean isGroup() {
        return !group.equals(Groups.NONE);
    }

    /// The id that all nodes of the cluster share.
    public String clusterId() {
        return clusterId;
    }

    /// Exchanges calls only with the nodes of `identity` from now on. Streams and links that are
    /// open stay open, so call this before the node takes part in a Raft group.
    public void identify(ClusterIdentity identity) {
        qualifiedId.set(identity.qualify(whole.clusterId));
    }

    /// Offers `service` to other nodes. Call this before [#start].
    public void serve(BindableService service) {
        if (isGroup()) {
            groups.serve(group, service);
        } else {
            services.serve(service);
        }
    }

    /// Offers [PeerLink]s to other nodes, each with a receiver of `receivers`. Call this before
    /// [#start]. Such a receiver also gets the frames of groups that are not served.
    public void serveLinks(Function<PeerLink, PeerLink.Receiver> receivers) {
        if (isGroup()) {
            groups.serveLinks(group, whole.intercepted(receivers));
            return;
        }
        LinkServer served =
                new LinkServer(
                        qualifiedId::get,
                        intercepted(receivers),
                        groups,
                        () -> admitsLinks.getAsBoolean());
        links = Optional.of(served);
        services.intercept(served).listenWith(() -> new PeerPort(served));
    }

    /// Lets `interceptor` see the calls of other nodes of the cluster. Call this before [#start].
    public void intercept(ServerInterceptor interceptor) {
        services.intercept(interceptor);
    }

    /// Offers and accepts no [PeerLink] while `condition` is false, because an interceptor does not
    /// see what a link carries. Call this before [#start].
    public void admitLinksIf(BooleanSupplier condition) {
        admitsLinks = condition;
    }

    /// Lets `interceptor` see the calls to other nodes. Call this before the first [#channel].
    public void interceptCalls(ClientInterceptor interceptor) {
        outgoing.add(interceptor);
    }

    // Intercepts links in both directions. Call this before the first link opens.
    void interceptLinks(UnaryOperator<Function<PeerLink, PeerLink.Receiver>> interceptor) {
        linked = interceptor;
    }

    private Function<PeerLink, PeerLink.Receiver> intercepted(
            Function<PeerLink, PeerLink.Receiver> receivers) {
        return link -> linked.apply(receivers).apply(link);
    }

    /// Listens on `bind`, where port 0 means any free port.
    public void start(InetSocketAddress bind) throws IOException {
        server = Optional.of(services.start(bind));
    }

    /// The address on which the network listens, after [#start].
    public InetSocketAddress address() {
        return whole.server
                .orElseThrow(() -> new IllegalStateException("the network is not started"))
                .address();
    }

    /// The connection to the node at `address`, host:port. [#close] closes it.
    public PeerChannel channel(String address) {
        PeerConnection connection = whole.connection(address);
        return channels.computeIfAbsent(address, _ -> new PeerChannel(connection, group));
    }

    private PeerConnection connection(String address) {
        PeerConnection connection =
                connections.computeIfAbsent(
                        address,
                        to ->
                                PeerConnection.to(
                                        to,
                                        tls,
                                        qualifiedId::get,
                                        outgoing,
                                        new LinkClient(
                                                to, tls, qualifiedId::get, this::intercepted)));
        if (isClosed) {
            connection.close();
        }
        return connection;
    }

    /// Closes all connections. Closing again does nothing.
    @Override
    public void close() {
        if (isGroup() && !isClosed) {
            groups.remove(group);
        }
        if (isGroup()) { // its member may have added a listener since an earlier call
            channels.values().forEach(PeerChannel::close);
        }
        isClosed = true;
        connections.values().forEach(PeerConnection::close);
        links.ifPresent(LinkServer::close);
        server.ifPresent(LogServer::close);
        connections.values().forEach(PeerConnection::awaitClosed);
    }
}
