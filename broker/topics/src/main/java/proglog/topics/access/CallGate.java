package proglog.topics.access;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.logs.v1.LogsGrpc;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.Subject;
import proglog.topics.replicas.Calls;
import proglog.topics.v1.BalancerGrpc;
import proglog.topics.v1.ExpiryGrpc;
import proglog.v1.LogGrpc;

/// Makes chapter 5's [proglog.security.Authorization] decide each gRPC call by the call's row of
/// the table. The action and the object about which that class asks serve only its audit log.
/// Thread-safe.
public record CallGate(ClusterAcl acl) implements Authorizer, ServerInterceptor {

    private static final Context.Key<Authorizer> OF_CALL = Context.key("proglog.gate");

    /// The actions of the methods that chapter 5 does not know.
    public static Map<String, List<Action>> actions() {
        Map<String, List<Action>> actions = new HashMap<>();
        FirstRows.ALL.forEach((request, need) -> {
            if (RequestNames.isGrpc(request)
                    && !request.startsWith("grpc.")
                    && !request.startsWith(LogGrpc.SERVICE_NAME + "/")) {
                actions.put(request, need.grants().getFirst().actions());
            }
        });
        return actions;
    }

    /// The ACL object of a call.
    public static String object(String method, Metadata headers) {
        String partition = partition(method, headers);
        return FirstRows.ofCall(method, partition)
                .filter(need -> need != Need.NOTHING)
                .map(need -> CallerPermissions.object(need, partition))
                .orElse(EVERYTHING);
    }

    // The balancer and the hold on expiry are about all topics. The other services have the default
    // log.
    private static String partition(String method, Metadata headers) {
        if (method.startsWith(LogsGrpc.SERVICE_NAME + "/")) {
            return Calls.of(headers).name();
        }
        return method.startsWith(BalancerGrpc.SERVICE_NAME + "/")
                        || method.startsWith(ExpiryGrpc.SERVICE_NAME + "/")
                ? Permission.ANY_NAME
                : "";
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return acl.interceptCall(call, headers, (inner, _) -> start(inner, headers, next));
    }

    private <Q, A> ServerCall.Listener<Q> start(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        String partition = partition(method, headers);
        Optional<Need> need = FirstRows.ofCall(method, partition);
        if (need.isEmpty()) {
            return next.startCall(call, headers);
        }
        var gated = new GatedCall<>(call, acl.inCall(), need.get(), partition);
        return Contexts.interceptCall(
                Context.current().withValue(OF_CALL, gated), gated, headers, next);
    }

    @Override
    public Authorizer inCall() {
        return Objects.requireNonNullElse(OF_CALL.get(), this);
    }

    /// Denies a call without a row.
    @Override
    public boolean permits(Subject subject, String object, Action action) {
        return false;
    }

    @Override
    public long generation() {
        return acl.generation();
    }

    /// A call with its row. Where chapter 5's denial would name more than the client lacks, the
    /// call ends with a text of its own.
    private static final class GatedCall<Q, A> extends SimpleForwardingServerCall<Q, A>
            implements Authorizer {

        private final ClusterAcl acl;
        private final Need need;
        private final String partition;
        private volatile @Nullable String denial;

        GatedCall(ServerCall<Q, A> call, ClusterAcl acl, Need need, String partition) {
            super(call);
            this.acl = acl;
            this.need = need;
            this.partition = partition;
        }

        @Override
        public boolean permits(Subject subject, String object, Action action) {
            if (Permissions.of(acl, subject).hasOnPartition(need, partition)) {
                return true;
            }
            if (need == Need.ANY_RULE) {
                denial =
                        "%s is not permitted to do anything; proglog acl add grants a permission"
                                .formatted(subject);
            } else if (need.grants().getFirst().isPartOfAction()) {
                denial = CallerPermissions.denial(subject, need, object);
            }
            return false;
        }

        @Override
        public long generation() {
            return acl.generation();
        }

        @Override
        public void close(Status status, Metadata trailers) {
            String own = status.getCode() == Status.Code.PERMISSION_DENIED ? denial : null;
            super.close(own == null ? status : status.withDescription(own), trailers);
        }
    }
}
