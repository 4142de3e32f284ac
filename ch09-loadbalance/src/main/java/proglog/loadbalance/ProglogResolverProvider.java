package proglog.loadbalance;

import io.grpc.ChannelCredentials;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import proglog.HostPort;

/// Makes the resolvers for targets such as `proglog:///host:port[,host:port...]`. Immutable.
public final class ProglogResolverProvider extends NameResolverProvider {

    /// The channel's credentials, with which the resolver calls the servers, too. gRPC does not
    /// pass them on; [BalancedChannel] does.
    public static final NameResolver.Args.Key<ChannelCredentials> CREDENTIALS =
            NameResolver.Args.Key.create("proglog-credentials");

    private static final String SCHEME = "proglog";

    /// Below gRPC's own, because the resolver of the highest priority gets targets without a
    /// scheme.
    private static final int PRIORITY = 4;

    // Every channel to a cluster needs CREDENTIALS, so this runs before gRPC looks for the scheme.
    // META-INF/services would make the program's other channels depend on these classes, too.
    static {
        NameResolverRegistry.getDefaultRegistry().register(new ProglogResolverProvider());
        LoadBalancerRegistry.getDefaultRegistry().register(new RoleBalancerProvider());
    }

    /// The first use of this class registers one with gRPC, and the balancer.
    public ProglogResolverProvider() {}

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
        if (!SCHEME.equals(target.getScheme())) {
            return null;
        }
        List<String> seeds = seeds(target);
        ChannelCredentials credentials = args.getArg(CREDENTIALS);
        if (credentials == null) {
            throw new IllegalArgumentException(
                    "%s needs its channel's credentials: open it with BalancedChannel"
                            .formatted(target));
        }
        return new ClusterResolver(seeds, credentials, args, RandomGenerator.getDefault());
    }

    private static List<String> seeds(URI target) {
        String path = target.getPath();
        List<String> seeds =
                path == null || path.isEmpty() ? List.of() : List.of(path.substring(1).split(","));
        if (target.getAuthority() != null
                || seeds.isEmpty()
                || !seeds.stream().allMatch(ProglogResolverProvider::isServer)) {
            throw new IllegalArgumentException(
                    "a target is proglog:///host:port[,host:port...], not " + target);
        }
        return seeds;
    }

    private static boolean isServer(String seed) {
        return HostPort.find(seed)
                .filter(place -> place.port() > 0 && !place.host().contains("/"))
                .isPresent();
    }
}
