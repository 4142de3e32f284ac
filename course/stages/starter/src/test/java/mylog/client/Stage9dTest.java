package mylog.client;

import io.grpc.NameResolver;
import proglog.course.client.ResolverConfig;
import proglog.course.client.ResolvingChecks;

/// Stage resolver.
final class Stage9dTest extends ResolvingChecks {

    @Override
    protected NameResolver resolver(ResolverConfig config, NameResolver.Args args) {
        return new ClusterResolver(config, args);
    }
}
