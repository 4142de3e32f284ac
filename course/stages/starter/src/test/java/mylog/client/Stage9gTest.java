package mylog.client;

import io.grpc.NameResolver;
import proglog.course.client.RefreshingChecks;
import proglog.course.client.ResolverConfig;

/// Stage refresh.
final class Stage9gTest extends RefreshingChecks {

    @Override
    protected NameResolver resolver(ResolverConfig config, NameResolver.Args args) {
        return new ClusterResolver(config, args);
    }
}
