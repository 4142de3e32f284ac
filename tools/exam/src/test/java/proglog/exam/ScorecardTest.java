package proglog.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ScorecardTest {

    @Test
    void comparesTheReaderWithTheModelAnswerAndWithProduction() {
        Scorecard card =
                new Scorecard(
                        List.of(
                                new Scorecard.Line("yours", 1_500.4, 80.04, 2.26, 1.234),
                                new Scorecard.Line("model answer", 600, 1_200, 3, 2),
                                new Scorecard.Line("second answer", 5_000, 20, 1, 0.5),
                                new Scorecard.Line("production", 15_000, 9.5, 0.8, 1)));

        assertThat(card.text())
                .isEqualTo(
                        """
                                       64 clients   64 clients     1 client    kill -9
                                        appends/s  p99 latency  p50 latency   failover
                        yours               1,500      80.0 ms       2.3 ms     1.23 s
                        model answer          600    1200.0 ms       3.0 ms     2.00 s
                        second answer       5,000      20.0 ms       1.0 ms     0.50 s
                        production         15,000       9.5 ms       0.8 ms     1.00 s

                        your appends/s are 2.5 times the model answer's, and 10% of production's\
                        """);
    }
}
