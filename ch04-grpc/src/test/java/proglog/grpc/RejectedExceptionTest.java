package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import org.junit.jupiter.api.Test;

final class RejectedExceptionTest {

    @Test
    void aRemoteCallerFindsTheReason() {
        var received =
                (IllegalArgumentException)
                        Failures.of(new RejectedException("TOO_LATE", "it is too late").status());

        assertThat(received).hasMessageContaining("it is too late");
        assertThat(RejectedException.reasonOf(received)).contains("TOO_LATE");
    }

    @Test
    void aLocalCallerFindsTheReason() {
        assertThat(RejectedException.reasonOf(new RejectedException("TOO_LATE", "it is too late")))
                .contains("TOO_LATE");
    }

    @Test
    void anotherInvalidArgumentHasNoReason() {
        var received =
                (IllegalArgumentException)
                        Failures.of(Status.INVALID_ARGUMENT.asRuntimeException());

        assertThat(RejectedException.reasonOf(received)).isEmpty();
    }
}
