package proglog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class BackgroundFailuresTest {

    @AutoClose
    private final LoggedLines logged = LoggedLines.of(BackgroundFailures.class.getName());

    private List<String> linesOf(String task) {
        return logged.lines().stream().filter(line -> line.contains(task)).toList();
    }

    @Test
    void countsEachUnexpectedFailureAndWarnsOnceOfEachKind() {
        for (int thread = 0; thread < 10; thread++) {
            BackgroundFailures.attempt(
                    "buggy-" + thread,
                    () -> {
                        throw new ArithmeticException();
                    });
        }
        BackgroundFailures.report(
                "buggy", new CompletionException(new CorruptLogException("a bit")));

        assertThat(BackgroundFailures.counts()).containsEntry("buggy", 11L);
        assertThat(linesOf("buggy")).hasSize(2).allMatch(line -> line.startsWith("WARN"));
        assertThat(logged.lines())
                .contains(
                        "stack trace of java.lang.ArithmeticException",
                        "stack trace of proglog.CorruptLogException");
    }

    @Test
    void isSilentAboutExpectedFailures() {
        BackgroundFailures.report("patient", LogUnavailableException.closed());
        BackgroundFailures.report(
                "patient", new CompletionException(new OutcomeUnknownException("deposed")));
        BackgroundFailures.report("patient", new CancellationException());
        Thread.currentThread().interrupt();
        BackgroundFailures.report("patient", new IllegalStateException("closing"));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(BackgroundFailures.counts()).doesNotContainKey("patient");
        assertThat(linesOf("patient")).isEmpty();
    }
}
