package proglog.loadbalance;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/// Keeps a client to one log: it learns the log's id from the first response that has one, and
/// names it in every later call. Servers with another log reject those. Thread-safe.
final class KnownLog implements ClientInterceptor {

    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("proglog-log-id", Metadata.ASCII_STRING_MARSHALLER);
    private static final String NONE = "0";

    private final AtomicReference<String> id = new AtomicReference<>(NONE);

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                headers.put(HEADER, Objects.requireNonNull(id.get()));
                super.start(learning(listener), headers);
            }
        };
    }

    private <A> ClientCall.Listener<A> learning(ClientCall.Listener<A> listener) {
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onHeaders(Metadata headers) {
                String told = headers.get(HEADER);
                if (told != null) {
                    id.updateAndGet(known -> NONE.equals(known) ? told : known);
                }
                super.onHeaders(headers);
            }
        };
    }
}
