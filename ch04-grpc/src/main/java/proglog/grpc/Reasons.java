package proglog.grpc;

import io.grpc.Status;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Explains why a call failed, in words that need no knowledge of gRPC's internals.
public final class Reasons {

    /// gRPC's text when the server closed a connection on which it had sent nothing.
    private static final String CLOSED = "Network closed for unknown reason";

    /// What gRPC says about a server of another protocol, with TLS and without.
    private static final Pattern OTHER_PROTOCOL =
            Pattern.compile("^Failed ALPN negotiation|First received frame was not SETTINGS");

    /// What Netty's native transport puts before the system's own words.
    private static final Pattern SYSTEM_CALL =
            Pattern.compile("^\\w+\\(\\.\\.\\) failed( with error\\(-?\\d+\\))?: ");

    private Reasons() {}

    /// The server's description of `status`; if the connection failed, what broke it.
    public static String of(Status status) {
        String description = status.getDescription();
        if (CLOSED.equals(description)) {
            return "the server closed the connection without a response: it may require TLS";
        }
        String broken = cause(status).orElse("");
        if (broken.contains("not an SSL/TLS record")) {
            return "the server does not speak TLS on this port";
        }
        if (OTHER_PROTOCOL.matcher(description + broken).find()) {
            return "the server does not speak gRPC on this port";
        }
        return cause(status)
                .map(cause -> "the connection failed: " + cause)
                .orElse(description == null ? status.getCode().name() : description);
    }

    /// The first cause whose message is more than the name of an exception.
    private static Optional<String> cause(Status status) {
        return Stream.iterate(status.getCause(), cause -> cause != null, Throwable::getCause)
                .map(Throwable::getMessage)
                .filter(message -> message != null && !message.contains("Exception"))
                .map(message -> SYSTEM_CALL.matcher(message).replaceFirst(""))
                .findFirst()
                .or(() -> withoutMessage(status));
    }

    // gRPC's "io exception" says nothing, and a closed channel has no message.
    private static Optional<String> withoutMessage(Status status) {
        return Optional.ofNullable(status.getCause())
                .filter(cause -> String.valueOf(status.getDescription()).startsWith("io exception"))
                .map(cause ->
                        cause instanceof ClosedChannelException
                                ? "it was closed"
                                : cause.toString());
    }
}
