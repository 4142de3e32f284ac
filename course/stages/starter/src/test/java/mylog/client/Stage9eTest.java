package mylog.client;

import io.grpc.LoadBalancer;
import proglog.course.client.PickingChecks;

/// Stage picker.
final class Stage9eTest extends PickingChecks {

    @Override
    protected LoadBalancer balancer(LoadBalancer.Helper helper) {
        return new RoleBalancer(helper);
    }
}
