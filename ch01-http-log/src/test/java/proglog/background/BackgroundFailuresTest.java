package proglog.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;

final class BackgroundFailuresTest {

    private final Logger logger = Logger.getLogger(BackgroundFailures.class.getName());
    private final List<java.util.logging.LogRecord> logged = new CopyOnWriteArrayList<>();

    @BeforeEach
    void listen() {
        logger.setFilter(logged::add);
    }

    @AfterEach
    void stopListening() {
        logger.setFilter(null);
    }

    private List<String> linesOf(String task) {
        return logged.stream()
                .filter(line -> line.getMessage().contains(task))
                .map(line -> line.getLevel() + " " + line.getThrown().getClass().getSimpleName())
                .toList();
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
        assertThat(linesOf("buggy"))
                .containsExactly("WARNING ArithmeticException", "WARNING CorruptLogException");
    }

    @ParameterizedTest
    @CsvSource({
        "lasting,      0, 0 30 59 60 90 119 120, 60 120",
        "interrupted,  0, 0 30 71 100 130 131,   60",
        "rare,       600, 0 600 1800 2400,       600 600"
    })
    void warnsOfAnExpectedFailureOnceInEachMinuteThatItLasts(
            String task, int pause, String seconds, String warnings) {
        for (String second : seconds.split(" ", -1)) {
            BackgroundFailures.report(
                    task,
                    Duration.ofSeconds(pause),
                    new LogUnavailableException("no leader"),
                    Duration.ofSeconds(Long.parseLong(second)).toNanos());
        }

        assertThat(logged)
                .map(java.util.logging.LogRecord::getMessage)
                .filteredOn(line -> line.contains(task))
                .allMatch(line -> line.endsWith("no leader"))
                .map(line -> line.replaceAll("\\D", ""))
                .containsExactly(warnings.split(" ", -1));
        assertThat(BackgroundFailures.counts()).doesNotContainKey(task);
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
