package proglog.course.client;

import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Collection;
import java.util.Set;
import java.util.function.Function;

/// gRPC finds a resolver by the scheme of a channel's target, and a balancer by a policy's name.
final class Providers {

    private Providers() {}

    static final class OfResolver extends NameResolverProvider {

        private final String scheme;
        private final Class<? extends SocketAddress> addresses;
        private final Function<NameResolver.Args, NameResolver> resolver;

        OfResolver(
                String scheme,
                Class<? extends SocketAddress> addresses,
                Function<NameResolver.Args, NameResolver> resolver) {
            this.scheme = scheme;
            this.addresses = addresses;
            this.resolver = resolver;
        }

        @Override
        public NameResolver newNameResolver(URI target, NameResolver.Args args) {
            return resolver.apply(args);
        }

        @Override
        public String getDefaultScheme() {
            return scheme;
        }

        @Override
        public Collection<Class<? extends SocketAddress>> getProducedSocketAddressTypes() {
            return Set.of(addresses);
        }

        @Override
        protected boolean isAvailable() {
            return true;
        }

        @Override
        protected int priority() {
            return 0; // the highest would get the targets without a scheme
        }
    }

    static final class OfBalancer extends LoadBalancerProvider {

        private final String policy;
        private final Function<LoadBalancer.Helper, LoadBalancer> balancer;

        OfBalancer(String policy, Function<LoadBalancer.Helper, LoadBalancer> balancer) {
            this.policy = policy;
            this.balancer = balancer;
        }

        @Override
        public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
            return balancer.apply(helper);
        }

        @Override
        public String getPolicyName() {
            return policy;
        }

        @Override
        public boolean isAvailable() {
            return true;
        }

        @Override
        public int getPriority() {
            return 0;
        }
    }
}
