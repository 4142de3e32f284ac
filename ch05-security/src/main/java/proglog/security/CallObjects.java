package proglog.security;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.function.BiFunction;

/// Tells [Authorization] the object of each call. Immutable.
///
/// @param objects names it, by the method and the headers of the call
record CallObjects(BiFunction<String, Metadata, String> objects) implements ServerInterceptor {

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String object = objects.apply(call.getMethodDescriptor().getFullMethodName(), headers);
        return object.equals(Authorizer.EVERYTHING)
                ? next.startCall(call, headers)
                : Contexts.interceptCall(
                        Context.current().withValue(Access.OBJECT, object), call, headers, next);
    }
}
