package proglog.course.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors.CheckedForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;

/// Fails a call with `UNAVAILABLE` if its server stops while the call starts, as a network would.
/// An in-process server takes the call on the caller's thread, where it would throw a
/// `NullPointerException` for the executor that it has released. Immutable.
final class StoppedServer implements ClientInterceptor {

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new CheckedForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            protected void checkedStart(Listener<A> listener, Metadata headers)
                    throws StatusException {
                try {
                    delegate().start(listener, headers);
                } catch (NullPointerException stopped) {
                    throw Status.UNAVAILABLE.withCause(stopped).asException();
                }
            }
        };
    }
}
