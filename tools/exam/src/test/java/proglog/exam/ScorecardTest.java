package proglog.exam;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.exam.Scorecard.Line;

final class ScorecardTest {

    private static final Line MODEL = new Line("model answer", 600, 1_200, 3, 2);
    private static final Line PRODUCTION = new Line("production", 15_000, 9.5, 0.8, 1);
    private static final Path FILES = Path.of("score-files");

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Scorecard card =
            Scorecard.begin(
                    new Line("yours", 1_500.4, 80.04, 2.26, 1.234),
                    new PrintStream(printed, true, UTF_8));

    @Test
    void printsTheReadersScoreBeforeItMeasuresAnother() {
        assertThat(text()).contains("yours               1,500");
    }

    @Test
    void comparesTheReaderWithTheModelAnswerAndWithProduction() throws InterruptedException {
        add(MODEL);
        add(new Line("second answer", 5_000, 20, 1, 0.5));
        add(PRODUCTION);
        card.end();

        assertThat(card.isComplete()).isTrue();
        assertThat(text())
                .startsWith(
                        """
                                       64 clients   64 clients     1 client    kill -9
                                        appends/s  p99 latency  p50 latency   failover
                        yours               1,500      80.0 ms       2.3 ms     1.23 s
                        model answer          600    1200.0 ms       3.0 ms     2.00 s
                        second answer       5,000      20.0 ms       1.0 ms     0.50 s
                        production         15,000       9.5 ms       0.8 ms     1.00 s

                        Your appends/s are 2.5 times the model answer's.
                        You reach 10% of production's appends/s.
                        """)
                .containsSubsequence("[x] Sync once", "[ ] Share an entry", "[ ] Fail over");
    }

    @Test
    void comparesWithTheModelAnswerWhenProductionDoesNotStart() throws InterruptedException {
        add(MODEL);
        card.add(
                PRODUCTION.name(),
                FILES,
                () -> {
                    throw new IOException("a does not listen");
                });
        card.end();

        assertThat(card.isComplete()).isFalse();
        assertThat(text())
                .contains(
                        "nothing about yours: a does not listen", "score-files", "2.5 times", "[x]")
                .doesNotContain("of production's");
    }

    @Test
    void goesOnWhenTheModelAnswerFails() throws InterruptedException {
        card.add(
                MODEL.name(),
                FILES,
                () -> {
                    throw new IllegalStateException();
                });
        add(PRODUCTION);
        card.end();

        assertThat(text())
                .contains("IllegalStateException", "10% of production's", "[?] Sync once");
    }

    @Test
    void theLastRungNeedsBothTheRateAndTheFailover() {
        assertThat(reached(MODEL)).isEmpty();
        assertThat(reached(new Line("", 600, 1, 1, 0.5))).isEmpty();
        assertThat(reached(new Line("", 9_000, 1, 1, 2)))
                .containsExactly(Rung.SYNC_ONCE, Rung.SHARE_AN_ENTRY);
        assertThat(reached(PRODUCTION)).containsExactly(Rung.values());
    }

    @Test
    void theLessonExplainsEachRung() throws IOException {
        String lesson = Files.readString(Path.of("../../ch10-deploy/exam/README.md"));

        assertThat(Rung.values())
                .allSatisfy(rung -> assertThat(lesson).contains("### " + rung.aim()));
    }

    private static Stream<Rung> reached(Line own) {
        return Stream.of(Rung.values()).filter(rung -> rung.isReached(own, MODEL));
    }

    private void add(Line line) throws InterruptedException {
        card.add(line.name(), FILES, () -> line);
    }

    private String text() {
        return printed.toString(UTF_8).replace("\r\n", "\n");
    }
}
