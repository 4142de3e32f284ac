package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.http.Handler;
import proglog.http.Request;
import proglog.http.Response;

final class LogResponsesTest {

    private static final Request REQUEST = new Request("GET", "/", Map.of(), Bytes.EMPTY);

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(new IllegalArgumentException("wrong"), 400, "wrong"),
                Arguments.of(new LogUnavailableException("no leader"), 503, "no leader"),
                Arguments.of(status(Status.PERMISSION_DENIED), 403, "said so"),
                Arguments.of(status(Status.ABORTED), 503, "said so"),
                Arguments.of(new OutcomeUnknownException("lost"), 504, "it is not known"),
                Arguments.of(new CorruptLogException("bad"), 500, "the log is corrupt"));
    }

    private static RuntimeException status(Status status) {
        return status.withDescription("said so").asRuntimeException();
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aFailureHasAStatusAndAReason(RuntimeException failure, int status, String reason) {
        Handler failing =
                _ -> {
                    throw failure;
                };

        Response response = LogResponses.explained(failing).handle(REQUEST);

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.body().toUtf8()).contains(reason);
    }

    @Test
    void aResponsePasses() {
        assertThat(LogResponses.explained(_ -> Response.empty(204)).handle(REQUEST).status())
                .isEqualTo(204);
    }

    @Test
    void aBusyConsoleIsNotAnUnavailableLog() {
        Response response =
                LogResponses.respond(() -> {
                    throw new LogUnavailableException(ReadPermits.BUSY);
                });

        assertThat(response.body().toUtf8()).contains("may read records at once");
    }
}
