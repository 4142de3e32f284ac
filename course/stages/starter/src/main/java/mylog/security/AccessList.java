package mylog.security;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/// Stage `acl`: lets a call through if a line of the ACL allows it, and denies every other call.
/// The lesson is `ch05-security/README.md`.
public final class AccessList implements ServerInterceptor {

    /// Parses lines such as `root produce consume`: a name, and its actions.
    ///
    /// @throws IllegalArgumentException if an action is unknown; the message names it
    public static AccessList parse(String text) {
        throw new UnsupportedOperationException("stage acl");
    }

    /// gRPC calls this at the start of every call, including streaming calls. Either return
    /// `next.startCall(call, headers)`, or close the call as `UNAUTHENTICATED` or
    /// `PERMISSION_DENIED`.
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        throw new UnsupportedOperationException("stage acl");
    }
}
