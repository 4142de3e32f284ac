package proglog.loadbalance;

import io.grpc.Status;
import java.net.ConnectException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/// Tells a TLS handshake that was rejected from a connection that has failed otherwise: one side
/// does not accept the certificate of the other.
final class TlsRejection {

    private TlsRejection() {}

    /// Whether `failure` or one of its causes is a rejection.
    static boolean isIn(@Nullable Throwable failure) {
        // Netty reports a server that does not respond as a failed handshake, too.
        return causes(failure)
                .anyMatch(cause ->
                        cause instanceof SSLHandshakeException
                                && !String.valueOf(cause.getMessage()).contains("timed out"));
    }

    /// Whether `failure` says that no server listens, so that none can be rejecting.
    static boolean isRuledOutBy(@Nullable Throwable failure) {
        return causes(failure).anyMatch(ConnectException.class::isInstance);
    }

    private static Stream<Throwable> causes(@Nullable Throwable failure) {
        return Stream.ofNullable(failure)
                .flatMap(first -> Stream.iterate(first, Objects::nonNull, Throwable::getCause));
    }

    /// `status` as a rejection. The cause has no message, which would replace the description.
    static Status mark(Status status) {
        return status.withCause(new SSLHandshakeException(null));
    }
}
