package proglog.topics.replicas;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;

/// Tells a replica's service whose position a call is about. The node that the client has called
/// has decided that, and has checked the permission. Thread-safe.
public final class CallPrincipal implements ServerInterceptor {

    private static final Metadata.Key<byte[]> HEADER =
            Metadata.Key.of("proglog-principal-bin", Metadata.BINARY_BYTE_MARSHALLER);
    private static final Context.Key<String> CURRENT =
            Context.keyWithDefault("proglog.principal", "");

    /// The headers with which a replica gets a call. They have nothing that the client has sent.
    public static Metadata headers(String principal) {
        Metadata headers = new Metadata();
        headers.put(HEADER, principal.getBytes(UTF_8));
        return headers;
    }

    /// The principal of a call to a replica; empty if a node of an earlier version has passed it
    /// on.
    static String current() {
        return CURRENT.get();
    }

    /// `service`, whose handlers can ask for the [#current] principal.
    static BindableService tell(BindableService service) {
        return () -> ServerInterceptors.intercept(service, new CallPrincipal());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        byte[] name = headers.get(HEADER);
        return Contexts.interceptCall(
                Context.current().withValue(CURRENT, name == null ? "" : new String(name, UTF_8)),
                call,
                headers,
                next);
    }
}
