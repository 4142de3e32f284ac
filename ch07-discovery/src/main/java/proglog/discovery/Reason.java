package proglog.discovery;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.concurrent.CompletionException;

/// The reason of a failed connection, as a text that is the same for each attempt.
final class Reason {

    private Reason() {}

    static String of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return String.valueOf(cause.getMessage());
            }
        }
        return switch (failure) {
            case CompletionException wrapped when wrapped.getCause() != null ->
                    of(wrapped.getCause());
            case ConnectException _ -> "connection refused";
            case UnresolvedAddressException _ -> "unknown host";
            // From the cache, the second exception has no reason behind the name.
            case UnknownHostException unknown ->
                    "unknown host " + String.valueOf(unknown.getMessage()).replaceFirst(": .*", "");
            default -> String.valueOf(failure.getMessage());
        };
    }

    /// The reason why a node cannot listen on a port.
    static String ofListening(Throwable failure) {
        return failure instanceof UnknownHostException
                ? "unknown host"
                : String.valueOf(failure.getMessage());
    }
}
