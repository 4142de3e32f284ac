package mylog.client;

import io.grpc.NameResolver;
import proglog.course.client.ResolverConfig;

/// Tells a gRPC channel which servers a cluster has, and which of them is the leader. gRPC calls it
/// in its synchronization context only. The lesson is `ch09-loadbalance/full-road/README.md`.
public final class ClusterResolver extends NameResolver {

    public ClusterResolver(ResolverConfig config, Args args) {
        throw new UnsupportedOperationException("stage resolver");
    }

    /// The name that TLS would expect in the servers' certificates.
    @Override
    public String getServiceAuthority() {
        return "localhost";
    }

    /// Stage resolver: ask the seeds once, without blocking. Stage refresh: poll all servers.
    @Override
    public void start(Listener2 listener) {
        throw new UnsupportedOperationException("stage resolver");
    }

    // Stage refresh: override refresh.

    @Override
    public void shutdown() {
        throw new UnsupportedOperationException("stage resolver");
    }
}
