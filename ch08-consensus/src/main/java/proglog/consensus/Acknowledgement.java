package proglog.consensus;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Optional;

/// Which leader acknowledged the append of a call, and in which term. The trailers of the response
/// carry it back, from node to node and to the client.
///
/// Thread-safe. It is in the gRPC context of the call.
public final class Acknowledgement {

    static final Metadata.Key<String> TERM =
            Metadata.Key.of("proglog-term", Metadata.ASCII_STRING_MARSHALLER);
    static final Metadata.Key<String> LEADER =
            Metadata.Key.of("proglog-leader", Metadata.ASCII_STRING_MARSHALLER);
    public static final Context.Key<Acknowledgement> KEY = Context.key("proglog-acknowledgement");

    private volatile Optional<By> by = Optional.empty();

    /// @param term the leader's term
    /// @param leader the leader's name
    record By(long term, String leader) {}

    /// Notes `done` in the current call, if there is one.
    public static void note(Acknowledged done) {
        Acknowledgement call = KEY.get();
        if (call != null) {
            call.by = Optional.of(new By(done.term(), done.leader()));
        }
    }

    Optional<By> by() {
        return by;
    }

    void readFrom(Metadata trailers) {
        String term = trailers.get(TERM);
        String leader = trailers.get(LEADER);
        if (term != null && leader != null && term.matches("\\d{1,18}")) {
            by = Optional.of(new By(Long.parseLong(term), leader));
        }
    }

    public void writeTo(Metadata trailers) {
        by.ifPresent(known -> {
            trailers.put(TERM, Long.toString(known.term()));
            trailers.put(LEADER, known.leader());
        });
    }

    /// Reads it from the trailers of a call, if the context in which the call begins has a place
    /// for it. Immutable.
    static final class Reader implements ClientInterceptor {

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(
                MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            Acknowledgement expected = KEY.get();
            ClientCall<Q, A> call = next.newCall(method, options);
            return expected == null ? call : reading(call, expected);
        }

        private static <Q, A> ClientCall<Q, A> reading(
                ClientCall<Q, A> call, Acknowledgement expected) {
            return new SimpleForwardingClientCall<>(call) {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    super.start(
                            new SimpleForwardingClientCallListener<A>(listener) {
                                @Override
                                public void onClose(Status status, Metadata trailers) {
                                    expected.readFrom(trailers);
                                    super.onClose(status, trailers);
                                }
                            },
                            headers);
                }
            };
        }
    }
}
