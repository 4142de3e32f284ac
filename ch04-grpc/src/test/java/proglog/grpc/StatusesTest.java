package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.ProducerForgottenException;

/// [Statuses#of].
final class StatusesTest {

    record Case(CommitLogException failure, Status.Code code) {}

    static Stream<Case> failures() {
        OffsetRange range = new OffsetRange(3, 5);
        return Stream.of(
                new Case(new OffsetOutOfRangeException(7, range), Status.Code.OUT_OF_RANGE),
                new Case(new LogUnavailableException("later"), Status.Code.UNAVAILABLE),
                new Case(new LogUnavailableException("not here") {}, Status.Code.UNAVAILABLE),
                new Case(new OutcomeUnknownException("who knows"), Status.Code.ABORTED),
                new Case(new ProducerForgottenException("who was that"), Status.Code.ABORTED),
                new Case(new CorruptLogException("a flipped bit"), Status.Code.DATA_LOSS));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void haveACodeForEachFailure(Case one) {
        assertThat(Statuses.of(one.failure()).getStatus().getCode()).isEqualTo(one.code());
    }

    @ParameterizedTest
    @MethodSource("failures")
    void becomeTheSameFailureForTheClient(Case one) {
        Optional<CommitLogException> received = FailureDetails.failure(Statuses.of(one.failure()));

        assertThat(received.orElseThrow()).isInstanceOf(kind(one.failure()));
    }

    @Test
    void carryTheRange() {
        var sent = new OffsetOutOfRangeException(7, new OffsetRange(3, 5));

        var received =
                (OffsetOutOfRangeException) FailureDetails.failure(Statuses.of(sent)).orElseThrow();

        assertThat(received.offset()).isEqualTo(7);
        assertThat(received.range()).isEqualTo(new OffsetRange(3, 5));
        assertThat(received).hasMessage("offset 7 is outside [3, 5)");
    }

    @Test
    void hideTheNamesOfTheServersFiles() {
        var damaged = new CorruptLogException("data/0.store, position 7");
        var failed = new OutcomeUnknownException("data/0.store", new IOException("disk"));

        for (CommitLogException failure : new CommitLogException[] {damaged, failed}) {
            assertThat(Statuses.of(failure).getStatus().getDescription()).doesNotContain("store");
        }
    }

    @Test
    void tellALogsFailureFromABrokenConnection() {
        StatusRuntimeException connection =
                Status.UNAVAILABLE.withDescription("connection reset").asRuntimeException();

        assertThat(FailureDetails.failure(connection)).isEmpty();
        assertThat(FailureDetails.failure(Statuses.of(LogUnavailableException.closed())))
                .isPresent();
    }

    private static Class<?> kind(CommitLogException failure) {
        return failure instanceof LogUnavailableException
                ? LogUnavailableException.class
                : failure.getClass();
    }
}
