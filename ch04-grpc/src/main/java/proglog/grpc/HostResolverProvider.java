package proglog.grpc;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolver.ResolutionResult;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import proglog.HostPort;

/// Resolves host names that gRPC's own resolver rejects because `java.net.URI` does.
///
/// Examples are `node_1`, as Docker names containers, and `proglog-0.4711-shop`, in a Kubernetes
/// namespace that begins with a digit. Immutable.
public final class HostResolverProvider extends NameResolverProvider {

    private static final String SCHEME = "proglog-host";

    private static final Pattern TARGET = Pattern.compile("([a-z][-+.a-z0-9]*)://(/.*)");

    /// Below that of gRPC's own resolver, which so stays the default for targets without a scheme.
    private static final int PRIORITY = 4;

    // Not in META-INF/services: gRPC would load it for every channel of the program, and a version
    // that lacks one of the classes used here could then build none.
    static {
        NameResolverRegistry.getDefaultRegistry().register(new HostResolverProvider());
    }

    /// The first use of this class registers one with gRPC.
    public HostResolverProvider() {}

    /// The gRPC target for `address`, which is host:port or a gRPC target already.
    ///
    /// A host:port gets a scheme, for gRPC would read `dns:8400` as scheme and path. The brackets
    /// of an IPv6 address are escaped, as URIs demand.
    public static String target(String address) {
        if (HostPort.find(address).isPresent()) {
            return uri(isValidInUri(address) ? "dns" : SCHEME, "/" + address).toString();
        }
        Matcher target = TARGET.matcher(address);
        return address.contains("[") && target.matches()
                ? uri(target.group(1), target.group(2)).toString()
                : address;
    }

    private static boolean isValidInUri(String address) {
        try {
            return URI.create("//" + address).getHost() != null;
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    private static URI uri(String scheme, String path) { // this constructor escapes the path
        try {
            return new URI(scheme, "", path, null);
        } catch (URISyntaxException impossible) {
            throw new IllegalArgumentException(path, impossible);
        }
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return PRIORITY;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public Collection<Class<? extends SocketAddress>> getProducedSocketAddressTypes() {
        return Set.of(InetSocketAddress.class);
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return SCHEME.equals(target.getScheme())
                ? new HostResolver(HostPort.parse(target.getPath().substring(1)), args)
                : null;
    }

    /// Looks up the addresses of one host, again whenever gRPC has lost a connection or got none.
    /// gRPC calls it in its synchronization context only.
    private static final class HostResolver extends NameResolver {

        private final HostPort target;
        private final Args args;
        private @Nullable Listener2 listener; // from start to shutdown

        HostResolver(HostPort target, Args args) {
            this.target = target;
            this.args = args;
        }

        @Override
        public String getServiceAuthority() {
            return target.toString();
        }

        @Override
        public void start(Listener2 listener) {
            this.listener = listener;
            refresh();
        }

        @Override
        public void refresh() {
            Thread.ofVirtual().name("look-up").start(() -> report(lookUp()));
        }

        private StatusOr<List<EquivalentAddressGroup>> lookUp() {
            try {
                List<SocketAddress> found =
                        Arrays.stream(InetAddress.getAllByName(target.host()))
                                .<SocketAddress>map(
                                        address -> new InetSocketAddress(address, target.port()))
                                .toList();
                return StatusOr.fromValue(List.of(new EquivalentAddressGroup(found)));
            } catch (UnknownHostException unknown) {
                return StatusOr.fromStatus(
                        Status.UNAVAILABLE.withDescription("unknown host " + target.host()));
            }
        }

        private void report(StatusOr<List<EquivalentAddressGroup>> found) {
            args.getSynchronizationContext()
                    .execute(() -> {
                        Listener2 current = listener;
                        if (current != null) {
                            var unused =
                                    current.onResult2(
                                            ResolutionResult.newBuilder()
                                                    .setAddressesOrError(found)
                                                    .build());
                        }
                    });
        }

        @Override
        public void shutdown() {
            listener = null;
        }
    }
}
