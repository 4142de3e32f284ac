package proglog.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RoundsTest {

    private final List<String> order = new ArrayList<>();
    private double ours;
    private double raw;

    @Test
    void alternatesAfterOneRoundToWarmUp() throws Exception {
        Rounds rounds = afterOneRound(Duration.ofDays(1), 3);

        assertThat(order)
                .containsExactly("ours", "raw", "ours", "raw", "raw", "ours", "ours", "raw");
        assertThat(rounds.rows())
                .extracting(row -> row[Rounds.OURS])
                .containsExactly(2.0, 3.0, 4.0);
        assertThat(rounds.rows())
                .extracting(row -> row[Rounds.RAW])
                .containsExactly(20.0, 30.0, 40.0);
    }

    @Test
    void rotatesTheFirstSideAfterTheWarmUp() throws Exception {
        Rounds rounds =
                Rounds.afterWarmUp(
                        scale(Duration.ZERO, 3),
                        () -> side("a", ++ours),
                        () -> side("b", 2 * ours),
                        () -> side("c", 1));

        assertThat(order)
                .containsExactly("a", "b", "c", "a", "b", "c", "b", "c", "a", "c", "a", "b");
        assertThat(rounds.rows()).hasSize(3);
        assertThat(rounds.median(2)).isEqualTo(1);
        assertThat(rounds.ratios(0, 2).median()).isEqualTo(3);
    }

    @Test
    void comparesRoundByRound() {
        Rounds rounds =
                new Rounds(List.of(new double[] {1, 2}, new double[] {6, 2}, new double[] {2, 1}));

        Samples ratios = rounds.ratios(Rounds.OURS, Rounds.RAW);
        assertThat(ratios.min()).isEqualTo(0.5);
        assertThat(ratios.median()).isEqualTo(2);
        assertThat(ratios.max()).isEqualTo(3);
        assertThat(rounds.median(Rounds.OURS)).isEqualTo(2);
    }

    @Test
    void stopsAfterThreeRoundsWhenTheTimeIsOver() throws Exception {
        assertThat(afterOneRound(Duration.ZERO, 100).rows()).hasSize(3);
    }

    private Rounds afterOneRound(Duration timeBudget, int count) throws Exception {
        return Rounds.afterOneRound(
                scale(timeBudget, count), () -> side("ours", ++ours), () -> side("raw", raw += 10));
    }

    private double side(String name, double value) {
        order.add(name);
        return value;
    }

    private static Scale scale(Duration timeBudget, int rounds) {
        return new Scale("test", rounds, timeBudget, 1, 1, Duration.ZERO, 1, 1);
    }
}
