package proglog.kafka.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.kafka.faults.Occasion.Option;
import proglog.kafka.faults.Occasion.Step;

final class DrawsTest {

    private static final List<Option> OPTIONS =
            List.of(
                    new Option(DrawnFault.LOST_ACK, new FaultRule.LoseResponse(), "lost", ""),
                    new Option(DrawnFault.DISCONNECT, new FaultRule.Disconnect(), "dropped", ""));

    private static Draws draws(String plan) {
        return new Draws(DrawPlan.parse(plan, 1).orElseThrow(), _ -> List.of(), _ -> {});
    }

    // The number of each struck step, and what has happened to it.
    private static List<String> strikes(Draws draws, Step step, String subject, int steps) {
        List<String> all = new ArrayList<>();
        IntStream.rangeClosed(1, steps)
                .forEach(number ->
                        draws.draw(List.of(new Occasion(step, subject, OPTIONS)))
                                .ifPresent(option -> all.add(number + " " + option.kind().word())));
        return all;
    }

    @Test
    void strikesTheFirstWriteAFewLaterOnesAndNoRetry() {
        List<List<String>> runs =
                LongStream.range(0, 200)
                        .mapToObj(seed -> strikes(draws("seed=" + seed), Step.WRITE, "orders", 100))
                        .toList();

        assertThat(runs)
                .allSatisfy(run -> {
                    assertThat(run).startsWith("1 lost-ack");
                    var numbers =
                            run.stream().map(one -> Integer.valueOf(one.split(" ", 2)[0])).toList();
                    assertThat(numbers).noneMatch(number -> numbers.contains(number + 1));
                });
        assertThat(runs.stream().mapToInt(List::size).average().orElseThrow()).isBetween(2.0, 3.5);
        assertThat(runs.stream().flatMap(List::stream)).anyMatch(one -> one.endsWith("disconnect"));
    }

    @Test
    void aTestGetsTheSameFaultsWhateverRanBeforeAndWhateverItsTopicIsCalled() {
        Draws alone = draws("all");
        Draws inSuite = draws("all");
        inSuite.begin("first");
        List<String> ofAnother = strikes(inSuite, Step.WRITE, "orders", 5000);

        alone.begin("second");
        inSuite.begin("second");

        assertThat(strikes(inSuite, Step.WRITE, "orders", 5000))
                .isEqualTo(strikes(alone, Step.WRITE, "random", 5000))
                .isNotEqualTo(ofAnother);
    }

    @Test
    void drawsOnlyTheChosenKindsAndSparesAGroupByItsBeginning() {
        Draws draws = draws("disconnect,spare=check");

        assertThat(strikes(draws, Step.COMMIT, "checker", 1000)).isEmpty();
        assertThat(strikes(draws, Step.COMMIT, "billing", 1000))
                .startsWith("1 disconnect")
                .allMatch(one -> one.endsWith("disconnect"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''| all,seed=1",
                "TRUE| all,seed=1",
                "seed=42| all,seed=42",
                "rebalance , Lost-Ack,spare=a b| lost-ack,rebalance,spare=a b,seed=1"
            })
    void aPlansTextRepeatsIt(String given, String text) {
        DrawPlan plan = DrawPlan.parse(given, 1).orElseThrow();

        assertThat(plan.text()).isEqualTo(text);
        assertThat(DrawPlan.parse(text, 2)).contains(plan);
    }

    @Test
    void falseAndNoneAreNoPlan() {
        assertThat(DrawPlan.parse("false", 1)).isEmpty();
        assertThat(DrawPlan.parse("none", 1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"4711", "seed=x", "spare=", "all;seed=1", "rebalance,"})
    void rejectsAnyOtherWord(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DrawPlan.parse(text, 1))
                .withMessageContaining("write all, or some of redelivery,lost-ack");
    }
}
