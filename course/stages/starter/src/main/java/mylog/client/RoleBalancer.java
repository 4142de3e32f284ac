package mylog.client;

import io.grpc.LoadBalancer;
import io.grpc.Status;

/// Keeps a subchannel to each server, and gives gRPC the picker that chooses one for each call.
/// gRPC calls it in its synchronization context only. The lesson is
/// `ch09-loadbalance/full-road/README.md`.
public final class RoleBalancer extends LoadBalancer {

    public RoleBalancer(Helper helper) {
        throw new UnsupportedOperationException("stage picker");
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        throw new UnsupportedOperationException("stage picker");
    }

    /// Stage followers: fail the calls while no server is known.
    @Override
    public void handleNameResolutionError(Status error) {}

    @Override
    public void shutdown() {
        throw new UnsupportedOperationException("stage picker");
    }

    // Stage picker: add your picker here, as a nested class that extends SubchannelPicker.
}
