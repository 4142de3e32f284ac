package proglog.named;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import proglog.security.PrincipalName;
import proglog.security.Subject;

/// Tells a replica's service the principal of its client, who may have called another node. That
/// principal decides no permission, but only whose share the call uses. Thread-safe.
final class CallPrincipal implements ServerInterceptor {

    private static final Metadata.Key<byte[]> HEADER =
            Metadata.Key.of("proglog-principal-bin", Metadata.BINARY_BYTE_MARSHALLER);
    private static final Context.Key<String> CURRENT =
            Context.keyWithDefault("proglog.principal", "");

    /// The principal of a call on the port for clients; empty without TLS.
    static String ofClient() {
        return Subject.current().map(PrincipalName::whole).orElse("");
    }

    /// The headers with which a replica gets that call. They have nothing that the client has sent.
    static Metadata headers() {
        Metadata headers = new Metadata();
        headers.put(HEADER, ofClient().getBytes(UTF_8));
        return headers;
    }

    /// The principal of a call to a replica; empty if a node of an earlier version has passed it
    /// on.
    static String current() {
        return CURRENT.get();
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
