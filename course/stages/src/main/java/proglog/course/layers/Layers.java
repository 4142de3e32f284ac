package proglog.course.layers;

import static java.util.stream.Collectors.joining;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.instrumentation.grpc.v1_6.GrpcTelemetry;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import proglog.course.Engines;
import proglog.course.GossipNode;
import proglog.course.Log;
import proglog.course.observability.MonitoredLog;

/// The layers of one server: those of TLS, the ACL, telemetry, the server log, the watchdog and
/// gossip that the reader has finished. Without any, the server is a plain one. One thread sets it
/// up; any may then ask for its members.
public final class Layers implements Closeable {

    static final String USUAL_ACL = "root produce consume\nnobody consume";

    private static final String CERTS = "proglog.course.certs";
    private static final Duration STALL = Duration.ofSeconds(2);

    private final Predicate<Part> isWanted;
    private final Path certs;
    private final String acl;
    private final Optional<AdminPages> admin;
    private final Set<Part> used = EnumSet.noneOf(Part.class);
    private volatile Optional<GossipNode> gossip = Optional.empty();

    private Layers(Predicate<Part> isWanted, Path certs, String acl, Optional<AdminPages> admin) {
        this.isWanted = isWanted;
        this.certs = certs;
        this.acl = acl;
        this.admin = admin;
    }

    /// With a layer of chapter 6, this serves `/metrics` and `/health` on 127.0.0.1.
    ///
    /// @param adminPort the port of these pages, or 0 for any free one
    public static Layers open(int adminPort) {
        return open(Part::isFinished, usualCerts(), USUAL_ACL, adminPort);
    }

    static Layers open(Predicate<Part> isWanted, Path certs, String acl, int adminPort) {
        boolean isObserved =
                Stream.of(Part.TELEMETRY, Part.SERVER_LOG, Part.WATCHDOG).anyMatch(isWanted);
        return new Layers(
                isWanted,
                certs,
                acl,
                isObserved ? Optional.of(AdminPages.start(adminPort)) : Optional.empty());
    }

    /// The flags of `java` that give another process the same layers and certificates.
    public static List<String> flags() throws IOException {
        return List.of(
                "-D" + Part.FINISHED + "=" + System.getProperty(Part.FINISHED, ""),
                "-D" + CERTS + "=" + (Part.TLS.isFinished() ? filled(usualCerts()) : usualCerts()));
    }

    /// A channel to such a server at `host:port`. With TLS, its client is `root`.
    public static ManagedChannel connect(String address) {
        return channel(address).build();
    }

    /// The same for any target, before it is built.
    public static NettyChannelBuilder channel(String address) {
        Part.Call forRoot =
                type ->
                        type.getMethod("forClient", Path.class, String.class)
                                .invoke(null, filled(usualCerts()), "root");
        try {
            Optional<ChannelCredentials> tls =
                    Part.TLS.isFinished()
                            ? Part.TLS.make(ChannelCredentials.class, forRoot)
                            : Optional.empty();
            return NettyChannelBuilder.forTarget(
                    address, tls.orElseGet(InsecureChannelCredentials::create));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path usualCerts() {
        return Path.of(System.getProperty(CERTS, "certs")).toAbsolutePath();
    }

    private static Path filled(Path certs) throws IOException {
        return Files.exists(certs.resolve("ca.pem")) ? certs : Engines.certificates(certs);
    }

    /// A server that lacks only its service.
    public NettyServerBuilder server(InetSocketAddress address) throws IOException {
        var builder =
                NettyServerBuilder.forAddress(
                        address, tls().orElseGet(InsecureServerCredentials::create));
        // The last interceptor runs first, so a denied call is traced and logged, too.
        accessList().ifPresent(builder::intercept);
        callLogger().ifPresent(builder::intercept);
        admin.map(pages -> GrpcTelemetry.create(pages.telemetry()).createServerInterceptor())
                .ifPresent(builder::intercept);
        return builder;
    }

    private Optional<ServerCredentials> tls() throws IOException {
        return add(
                Part.TLS,
                ServerCredentials.class,
                type -> type.getMethod("forServer", Path.class).invoke(null, filled(certs)));
    }

    private Optional<ServerInterceptor> accessList() throws IOException {
        if (!has(Part.TLS)) {
            return Optional.empty(); // no client would have a name
        }
        return add(
                Part.ACL,
                ServerInterceptor.class,
                type -> type.getMethod("parse", String.class).invoke(null, acl));
    }

    private Optional<ServerInterceptor> callLogger() throws IOException {
        Consumer<String> out = System.out::println;
        return add(
                Part.SERVER_LOG,
                ServerInterceptor.class,
                type ->
                        type.getConstructor(Consumer.class, InstantSource.class)
                                .newInstance(out, InstantSource.system()));
    }

    /// The server's own log on its disk, measured and watched. Closing the result closes `files`.
    public Log around(Log files) throws IOException {
        if (admin.isEmpty()) {
            return files;
        }
        AdminPages pages = admin.get();
        Part.Call observe =
                type ->
                        type.getConstructor(Log.class, OpenTelemetry.class)
                                .newInstance(files, pages.telemetry());
        Log observed = add(Part.TELEMETRY, Log.class, observe).orElse(files);
        LongSupplier clock = System::nanoTime;
        Part.Call watch =
                type ->
                        type.getConstructor(Log.class, Duration.class, LongSupplier.class)
                                .newInstance(observed, STALL, clock);
        Optional<MonitoredLog> watched = add(Part.WATCHDOG, MonitoredLog.class, watch);
        watched.ifPresent(pages::showHealthOf);
        return watched.isPresent() ? watched.get() : observed;
    }

    /// Starts the reader's gossip, as [GossipNode.Factory] does. Returns its address, or nothing
    /// without that layer.
    public Optional<InetSocketAddress> join(
            String name, int udpPort, List<InetSocketAddress> seeds, String tag)
            throws IOException {
        Part.Call start =
                type ->
                        type.getMethod("start", String.class, int.class, List.class, String.class)
                                .invoke(null, name, udpPort, seeds, tag);
        gossip = add(Part.GOSSIP, GossipNode.class, start);
        return gossip.map(GossipNode::address);
    }

    /// The members' tags in the order of their names; none without gossip.
    public Map<String, String> members() {
        return new TreeMap<>(gossip.map(GossipNode::members).orElse(Map.of()));
    }

    /// Lines that tell the reader which layers the server has got, and how to reach it through
    /// them. A plain server has no lines.
    public List<String> description() {
        List<String> lines = new ArrayList<>();
        if (!used.isEmpty()) {
            lines.add(
                    "your layers: " + used.stream().map(part -> part.title).collect(joining(", ")));
        }
        if (has(Part.TLS)) {
            lines.add("clients need --certs " + certs);
        }
        admin.ifPresent(pages -> lines.add("metrics at " + pages.url() + "/metrics"));
        return lines;
    }

    boolean has(Part part) {
        return used.contains(part);
    }

    private <T> Optional<T> add(Part part, Class<T> type, Part.Call call) throws IOException {
        Optional<T> made = isWanted.test(part) ? part.make(type, call) : Optional.empty();
        made.ifPresent(_ -> used.add(part));
        return made;
    }

    /// Stops gossip and the pages. The caller closes the server and the log.
    @Override
    public void close() {
        gossip.ifPresent(GossipNode::close);
        admin.ifPresent(AdminPages::close);
    }
}
