package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

/// The explanation of a failed call.
final class ReasonsTest {

    @Test
    void areTheServersDescription() {
        assertThat(Reasons.of(Status.NOT_FOUND.withDescription("no such service")))
                .isEqualTo("no such service");
    }

    @Test
    void nameAServerOfAnotherProtocol() {
        Status status =
                Status.UNAVAILABLE.withDescription(
                        "Failed ALPN negotiation: Unable to find compatible protocol");

        assertThat(Reasons.of(status)).isEqualTo("the server does not speak gRPC on this port");
    }

    @Test
    void nameAServerWithoutTls() {
        Status status = Status.UNAVAILABLE.withCause(new IOException("not an SSL/TLS record: 00"));

        assertThat(Reasons.of(status)).isEqualTo("the server does not speak TLS on this port");
    }

    @Test
    void preferADescriptionToACauseThatHasNoMessage() {
        Status status = Status.CANCELLED.withDescription("stopped").withCause(new IOException());

        assertThat(Reasons.of(status)).isEqualTo("stopped");
    }

    @Test
    void areTheCodeWithoutADescription() {
        assertThat(Reasons.of(Status.UNKNOWN)).isEqualTo("UNKNOWN");
    }

    @Test
    void nameWhatBrokeTheConnection() {
        Status status =
                Status.UNAVAILABLE
                        .withDescription("io exception\nChannel Pipeline: [a#0, b#0]")
                        .withCause(
                                new IOException(
                                        new ConnectException(
                                                "Connection refused: /127.0.0.1:8400")));

        assertThat(Reasons.of(status))
                .isEqualTo("the connection failed: Connection refused: /127.0.0.1:8400");
    }

    @Test
    void leaveOutTheSystemCallThatFailed() {
        Status status =
                Status.UNAVAILABLE.withCause(
                        new ConnectException(
                                "finishConnect(..) failed with error(-111): Connection refused:"
                                        + " /127.0.0.1:8400"));

        assertThat(Reasons.of(status))
                .isEqualTo("the connection failed: Connection refused: /127.0.0.1:8400");
    }

    @Test
    void suggestTlsWhenTheServerClosesTheConnection() {
        assertThat(
                        Reasons.of(
                                Status.UNAVAILABLE.withDescription(
                                        "Network closed for unknown reason")))
                .contains("TLS");
    }

    @Test
    void nameACauseThatHasNoMessage() {
        Status status =
                Status.UNAVAILABLE
                        .withDescription("io exception")
                        .withCause(new ClosedChannelException());

        assertThat(Reasons.of(status)).isEqualTo("the connection failed: it was closed");
    }
}
