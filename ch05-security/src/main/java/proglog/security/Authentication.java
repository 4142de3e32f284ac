package proglog.security;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// Reads the [Subject] of a call from the client's certificate, which the TLS handshake has
/// verified, and makes it available as [Subject#current()].
///
/// A call without TLS, or without a certificate, ends as `UNAUTHENTICATED`. An open method needs
/// TLS, but no certificate. Immutable.
public final class Authentication implements ServerInterceptor {

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) {
            return deny(call, "this server requires TLS");
        }
        Subject subject;
        try {
            subject = Subject.certified(certificateOf(session));
        } catch (IllegalArgumentException noCertificate) {
            return isOpen(call)
                    ? next.startCall(call, headers)
                    : deny(call, String.valueOf(noCertificate.getMessage()));
        }
        return Contexts.interceptCall(subject.in(Context.current()), call, headers, next);
    }

    private static X509Certificate certificateOf(SSLSession session) {
        try {
            if (session.getPeerCertificates()[0] instanceof X509Certificate certificate) {
                return certificate;
            }
        } catch (SSLPeerUnverifiedException _) {
            // the server does not ask for certificates
        }
        throw new IllegalArgumentException("this call requires a client certificate");
    }

    private static boolean isOpen(ServerCall<?, ?> call) {
        return AccessTable.STANDARD
                .of(call.getMethodDescriptor().getFullMethodName())
                .filter(Access::isOpen)
                .isPresent();
    }

    private static <Q, R> ServerCall.Listener<Q> deny(ServerCall<Q, R> call, String reason) {
        AuditLog.unauthenticated(call, reason);
        call.close(Status.UNAUTHENTICATED.withDescription(reason), new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
