package proglog.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegressionsTest {

    private static final List<Double> THEIRS = List.of(90.0, 100.0, 110.0);

    @Test
    void findsALowerRateAndALongerTime() {
        assertThat(compare(false, List.of(50.0, 60.0, 70.0), THEIRS)).hasSize(1);
        assertThat(compare(true, List.of(150.0, 160.0, 170.0), THEIRS)).hasSize(1);
        assertThat(compare(true, List.of(50.0, 60.0, 70.0), THEIRS)).isEmpty();
    }

    @Test
    void acceptsASmallDifferenceOverlappingRoundsAndASingleRound() {
        assertThat(compare(false, List.of(70.0, 75.0, 80.0), THEIRS)).isEmpty();
        assertThat(compare(false, List.of(10.0, 20.0, 95.0), THEIRS)).isEmpty();
        assertThat(compare(false, List.of(10.0), List.of(100.0))).isEmpty();
    }

    @Test
    void doesNotPassIfEitherSideHasFailed() {
        assertThat(compare(false, Map.of("checkout-kafka", THEIRS)))
                .containsExactly("load: only the checkout has a figure");
        assertThat(compare(false, Map.of("ours-kafka", THEIRS)))
                .containsExactly("the checkout has no figure to compare with");
    }

    private static List<String> compare(
            boolean isLessBetter, List<Double> ours, List<Double> theirs) {
        return compare(isLessBetter, Map.of("ours-kafka", ours, "checkout-kafka", theirs));
    }

    private static List<String> compare(boolean isLessBetter, Map<String, List<Double>> rounds) {
        var question = new ComparedLoad.Question("load", "a load", "units", isLessBetter);
        return Regressions.in(List.of(Comparison.of(question, rounds)));
    }
}
