package proglog.course.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.MethodDescriptor;

/// Detaches a resolver's calls from the [Context] of their thread. Any thread may run gRPC's
/// synchronization context, also one that serves a call, whose end would cancel them. Immutable.
final class RootContext implements ClientInterceptor {

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        Context previous = Context.ROOT.attach();
        try {
            return next.newCall(method, options);
        } finally {
            Context.ROOT.detach(previous);
        }
    }
}
