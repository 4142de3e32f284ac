package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.LogUnavailableException;
import proglog.LoggedLines;

final class FailureTranslationTest {

    private final RecordedCall call = new RecordedCall();

    @ParameterizedTest
    @CsvSource({"1, UNAVAILABLE", "0, DEADLINE_EXCEEDED"})
    void saysWhetherTheLogHasGivenUpAtTheDeadline(int hoursLeft, String code) {
        try (var timer = Executors.newSingleThreadScheduledExecutor();
                var context = Context.ROOT.withDeadlineAfter(hoursLeft, TimeUnit.HOURS, timer)) {
            context.run(() -> fail(new LogUnavailableException("not yet")));
        }

        assertThat(call.ends).containsExactly(code + ": not yet");
    }

    @Test
    void logsAnErrorForAFailedDiskButNotForACancelledCall() {
        try (LoggedLines server = LoggedLines.of(FailureTranslation.class.getName())) {
            fail(new LogUnavailableException("interrupted", new InterruptedException()));
            fail(new LogUnavailableException("cannot write", new IOException()));

            assertThat(server.lines()).singleElement().asString().matches("ERROR .* cannot write");
        }
    }

    private void fail(RuntimeException failure) {
        Status thrown = Status.UNKNOWN.withCause(failure);
        var _ =
                new FailureTranslation()
                        .interceptCall(
                                call,
                                new Metadata(),
                                (translated, _) -> {
                                    translated.close(thrown, new Metadata());
                                    return new ServerCall.Listener<>() {};
                                });
    }
}
