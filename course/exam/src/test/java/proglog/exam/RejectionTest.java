package proglog.exam;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RejectionTest {

    @Test
    void aFailedHandshakeIsARejection() {
        assertThat(faultOf(Status.UNAVAILABLE)).isEmpty();
    }

    @Test
    void aTimeoutOrAnErrorOfTheServiceIsNoRejection() {
        assertThat(faultOf(Status.DEADLINE_EXCEEDED))
                .hasValue(
                        "does not reject a client without TLS, whose call ends with"
                                + " DEADLINE_EXCEEDED");
        assertThat(faultOf(Status.OUT_OF_RANGE)).isPresent();
    }

    private static Optional<String> faultOf(Status status) {
        return Strangers.withoutTls()
                .faultIn(() -> {
                    throw status.asRuntimeException();
                });
    }
}
