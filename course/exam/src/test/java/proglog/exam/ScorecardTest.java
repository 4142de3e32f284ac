package proglog.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ScorecardTest {

    private static final Race.Result OWN = result("yours", 900, 1_000, 2_200);
    private static final Race.Result MODEL = result("model answer", 1_000, 1_000, 2_000);
    private static final Race.Result PRODUCTION = result("production", 9_000, 5_000, 11_000);

    @Test
    void showsTheSpreadAndComparesRoundByRound() {
        Scorecard card = new Scorecard(List.of(OWN, MODEL, PRODUCTION), true);

        assertThat(card.isComplete()).isTrue();
        assertThat(text(card))
                .contains(
                        "yours 1,000 (900 to 2,200) 80 (80 to 80) 2.3 (2.3 to 2.3)",
                        "1.00 (0.90 to 1.10) times those of 'model answer', which is no clear",
                        "0.20 (0.10 to 0.20) times those of 'production'.");
    }

    @Test
    void comparesWithProductionOnlyIfAllHaveTls() {
        assertThat(text(new Scorecard(List.of(OWN, PRODUCTION), false)))
                .contains("production 9,000", "Only production has mutual TLS")
                .doesNotContain("times");
    }

    @Test
    void comparesWithTheOthersWhenOneHasDroppedOut() {
        Scorecard card = new Scorecard(List.of(OWN, failed("model answer"), PRODUCTION), true);

        assertThat(card.isComplete()).isFalse();
        assertThat(text(card))
                .contains("model answer - - -", "dropped out: no start", "those of 'production'");
    }

    @Test
    void comparesNothingWhenTheReadersClusterHasDroppedOut() {
        assertThat(text(new Scorecard(List.of(failed("yours"), MODEL), false)))
                .contains("'yours' has dropped out")
                .doesNotContain("times");
    }

    private static Race.Result result(String name, double... rates) {
        return new Race.Result(
                name,
                Arrays.stream(rates).mapToObj(rate -> new Race.Turn(rate, 80.04, 2.26)).toList(),
                Optional.empty());
    }

    private static Race.Result failed(String name) {
        return new Race.Result(name, List.of(), Optional.of("no start"));
    }

    private static String text(Scorecard card) {
        return String.join("\n", card.lines()).replaceAll(" +", " ");
    }
}
