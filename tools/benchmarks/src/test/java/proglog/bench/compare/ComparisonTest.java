package proglog.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonTest {

    @Test
    void theRatioIsThatOfTheMediansAndItsRangeThatOfTheRounds() {
        Comparison.Result result =
                Comparison.Result.of(
                        "theirs", List.of(10.0, 1.0, 100.0), List.of(20.0, 30.0, 50.0));

        assertThat(result.median()).isEqualTo(10);
        assertThat(result.ratio()).isEqualTo(3); // the median of 2, 30 and 0.5 is not
        assertThat(result.minRatio()).isEqualTo(0.5);
        assertThat(result.maxRatio()).isEqualTo(30);
    }
}
