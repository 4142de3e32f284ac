package mylog.client;

import io.grpc.LoadBalancer;
import proglog.course.client.RoutingChecks;

/// Stage followers.
final class Stage9fTest extends RoutingChecks {

    @Override
    protected LoadBalancer balancer(LoadBalancer.Helper helper) {
        return new RoleBalancer(helper);
    }
}
