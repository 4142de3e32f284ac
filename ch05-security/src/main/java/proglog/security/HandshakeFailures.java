package proglog.security;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.limits.LogThrottle;
import proglog.limits.LogThrottle.Rate;
import proglog.text.VisibleText;

/// Logs why a TLS handshake failed: one line without a stack trace, ten lines a second at most.
///
/// The same failure of the same address, say of a load balancer that probes the port, is logged
/// once an hour with the number of repetitions. Thread-safe.
final class HandshakeFailures {

    private static final Logger logger = LoggerFactory.getLogger(HandshakeFailures.class);

    private static final Pattern ALERT_NAME = Pattern.compile("^\\([a-z_]+\\) ");

    private final LogThrottle throttle =
            new LogThrottle(
                    new Rate(1, Duration.ofHours(1)),
                    new Rate(10, Duration.ofSeconds(1)),
                    logger::warn);
    private final String versions;
    private final UnaryOperator<String> advice;

    HandshakeFailures() {
        this(List.of("TLSv1.3"), UnaryOperator.identity());
    }

    /// @param protocols that the server accepts
    /// @param advice adds to a reason what the operator can do
    HandshakeFailures(List<String> protocols, UnaryOperator<String> advice) {
        this.versions = String.join(" or ", protocols).replace("TLSv", "TLS ");
        this.advice = advice;
    }

    void log(InetSocketAddress remote, Throwable failure) {
        if (failure instanceof ClosedChannelException) {
            // Such as a load balancer that probes the port.
            logger.debug("{} closed the connection in mid-handshake", HostPort.of(remote));
            return;
        }
        log(remote, advice.apply(reason(failure)));
    }

    /// The server closes the connection during the handshake: it took too long, or the server
    /// stops.
    void logUnfinished(InetSocketAddress remote) {
        log(remote, "it had not finished the handshake when we closed the connection");
    }

    private void log(InetSocketAddress remote, String reason) {
        throttle.log(
                remote.getAddress() + " " + reason,
                () -> "no TLS with %s: %s".formatted(HostPort.of(remote), reason));
    }

    private String reason(Throwable failure) {
        if (failure instanceof NotSslRecordException) {
            return "it does not speak TLS";
        }
        return failure instanceof SslHandshakeTimeoutException
                ? "it did not finish the handshake in time"
                : certificateProblem(failure);
    }

    private String certificateProblem(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateRejectedException) {
                return String.valueOf(cause.getMessage());
            }
        }
        return wording(ALERT_NAME.matcher(String.valueOf(failure.getMessage())).replaceFirst(""));
    }

    // The JDK tells these failures apart by their messages only.
    private String wording(String message) {
        if (message.startsWith("Empty client certificate chain")) {
            return "it presented no certificate";
        }
        if (message.contains("protocol version")
                || message.startsWith("Client requested protocol")) {
            return "it does not offer " + versions;
        }
        String alert = "Received fatal alert: ";
        return message.startsWith(alert)
                ? "it rejected the handshake with the alert "
                        + VisibleText.brief(message.substring(alert.length()))
                : VisibleText.brief(message);
    }
}
