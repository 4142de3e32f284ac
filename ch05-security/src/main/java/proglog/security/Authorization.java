package proglog.security;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.text.VisibleText;

/// Lets a call through if an [Authorizer] permits it, or else ends it as `PERMISSION_DENIED`.
///
/// If the rules change during a call, the call's next message is checked again. A method that is
/// not listed is denied to everyone. This interceptor runs after [Authentication]. Immutable.
public final class Authorization implements ServerInterceptor {

    private final Authorizer authorizer;
    private final AccessTable methods;

    /// Knows the methods of the log, health, reflection and channelz.
    public Authorization(Authorizer authorizer) {
        this(authorizer, AccessTable.STANDARD);
    }

    private Authorization(Authorizer authorizer, AccessTable methods) {
        this.authorizer = authorizer;
        this.methods = methods;
    }

    /// A copy that also knows the methods of other services.
    ///
    /// @param methods maps a method's name, such as `cluster.v1.Cluster/SavePosition`, to actions,
    ///   of which a caller needs at least one; a method that is already known cannot be changed
    public Authorization with(Map<String, List<Action>> methods) {
        return new Authorization(authorizer, this.methods.with(methods));
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        Optional<Access> access = methods.of(method);
        if (access.isPresent() && access.get().isOpen()) {
            return next.startCall(call, headers);
        }
        Optional<Subject> subject = Subject.current();
        if (subject.isEmpty()) {
            AuditLog.unauthenticated(call, "no certificate was checked");
            return deny(call, Status.UNAUTHENTICATED.withDescription("the caller is unknown"));
        }
        if (access.isEmpty()) {
            AuditLog.denied(call, subject.get(), "none");
            return deny(
                    call,
                    Status.PERMISSION_DENIED.withDescription(
                            "%s is open to no one".formatted(VisibleText.brief(method))));
        }
        return guard(call, headers, next, new Permit(authorizer, subject.get(), access.get()));
    }

    private static <Q, R> ServerCall.Listener<Q> guard(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next, Permit permit) {
        GuardedCall<Q, R> guarded = new GuardedCall<>(call, permit);
        if (!guarded.admits()) {
            return new ServerCall.Listener<>() {};
        }
        return new GuardedListener<>(guarded, next.startCall(guarded, headers));
    }

    private static <Q, R> ServerCall.Listener<Q> deny(ServerCall<Q, R> call, Status status) {
        call.close(status, new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
