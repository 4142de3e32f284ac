package proglog.topics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import proglog.grpc.LogService;
import proglog.loadbalance.ConsumerOffsets;
import proglog.security.Authorizer;
import proglog.security.PrincipalName;
import proglog.security.Subject;
import proglog.topics.access.CallerPermissions;
import proglog.topics.access.Need;
import proglog.topics.replicas.Routes;

/// Decides, on the port for clients, whose position a call is about: that of the client, unless an
/// operator names another owner in [ConsumerOffsets#OWNER]. Thread-safe.
record PositionOwners(Routes routes, Authorizer rules) implements ServerInterceptor {

    private static final Context.Key<String> NAMED = Context.key("proglog.owner");

    /// The owner for the current call of `method`; empty for the position without an owner.
    ///
    /// @param partition empty for the default log
    String ofCall(String partition, MethodDescriptor<?, ?> method) {
        String client = Subject.current().map(PrincipalName::whole).orElse("");
        String named = NAMED.get();
        if (named == null || named.equals(client)) {
            return client;
        }
        var _ = routes.latest(LogService.deadline()); // the leader checks no permission
        CallerPermissions permissions = CallerPermissions.inCall(rules);
        if (partition.isEmpty()) {
            permissions.require(Need.MANAGE_DEFAULT_POSITIONS, "", method);
        } else {
            permissions.requireOnPartition(Need.MANAGE_POSITIONS, partition, method);
        }
        return named;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        byte[] named = headers.get(ConsumerOffsets.OWNER);
        return named == null
                ? next.startCall(call, headers)
                : Contexts.interceptCall(
                        Context.current().withValue(NAMED, new String(named, UTF_8)),
                        call,
                        headers,
                        next);
    }
}
