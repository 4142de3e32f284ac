package proglog.loadbalance;

import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import java.util.random.RandomGenerator;

/// Makes the balancers that gRPC knows by the policy name `proglog`. Immutable.
public final class RoleBalancerProvider extends LoadBalancerProvider {

    static final String NAME = "proglog";
    private static final int PRIORITY = 5;

    /// [ProglogResolverProvider] registers one with gRPC.
    public RoleBalancerProvider() {}

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public int getPriority() {
        return PRIORITY;
    }

    @Override
    public String getPolicyName() {
        return NAME;
    }

    @Override
    public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
        return new RoleBalancer(helper, RandomGenerator.getDefault());
    }
}
