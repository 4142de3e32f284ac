package proglog.topics.access;

import io.grpc.Grpc;
import io.grpc.ServerCall;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// What a rule may ask of a client besides its name. Immutable.
///
/// @param host the address that the client connects from; a network stands for those of its
///   addresses that no narrower rule names
/// @param certificate the distinguished name in the client's certificate, as in RFC 2253; empty if
///   the client has logged in with a password, or not at all
/// @param isKnown false if the code that asks has not said where the request comes from. Every
///   denial then applies, and only those other rules that ask nothing of the origin
record Origin(Optional<Network> host, Optional<String> certificate, boolean isKnown) {

    static final Origin UNKNOWN = new Origin(Optional.empty(), Optional.empty(), false);

    static Origin of(@Nullable SocketAddress address, Optional<X509Certificate> certificate) {
        Optional<Network> host =
                address instanceof InetSocketAddress remote
                        ? Optional.ofNullable(remote.getAddress()).map(Network::of)
                        : Optional.empty();
        return new Origin(
                host,
                certificate.map(one -> one.getSubjectX500Principal().getName()),
                host.isPresent());
    }

    static Origin of(ServerCall<?, ?> call) {
        return of(
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
                        .flatMap(Origin::certificateOf));
    }

    private static Optional<X509Certificate> certificateOf(SSLSession session) {
        try {
            return Optional.of((X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException _) {
            return Optional.empty();
        }
    }
}
