package proglog.course.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import proglog.course.Steps;
import proglog.course.Story;

/// A failed run is told by its shortest story, and a seed always gives the same run.
final class SeedsTest {

    // A queue that fails when it takes a value above 700 from among three.
    private static void queue(Draws draws) {
        Steps told = new Steps();
        Deque<Integer> queue = new ArrayDeque<>();
        Runnable take =
                () -> {
                    boolean isCrowded = queue.size() >= 3;
                    int value = queue.remove();
                    told.step("take");
                    told.require(!isCrowded || value <= 700, value + " is lost.", "");
                };
        Runnable put =
                () -> {
                    queue.add(draws.between(1, 1000));
                    told.step("put " + "x".repeat(queue.size()) + queue.getLast());
                };
        draws.steps(
                60,
                Move.of(1, () -> told.step("look")),
                Move.of(2, put),
                Move.of(2, take).when(() -> !queue.isEmpty()));
    }

    @Test
    void shrinksATimeThroughItsUnits() {
        Seeds.Script late =
                draws -> {
                    long millis = draws.between(0, 1L << 40);
                    new Steps().require(millis <= 700, "It takes %s ms now.".formatted(millis), "");
                };

        assertThatThrownBy(() -> Seeds.of(20).check(late))
                .hasMessageStartingWith("It takes 701 ms");
    }

    @Test
    void givesThePlainestArraysDifferentBytes() {
        Draws plainest = Draws.from(Tape.blank());

        assertThat(plainest.bytes(4)).isNotEqualTo(plainest.bytes(4));
    }

    @Test
    void tellsTheFewestStepsAndTheLeastValues() {
        assertThatThrownBy(() -> Seeds.of(20).check(SeedsTest::queue))
                .hasMessage(
                        """
                        701 is lost.

                           1. put x701
                           2. put xx1
                           3. put xxx1
                           4. take

                        """);
    }

    @Test
    void playsTheShortestRunAgain() {
        Seeds.Script script = draws -> new Steps().require(draws.between(5, 9) < 5, "No.", "");

        assertThat(Seeds.of(1).shortest(1, script).between(5, 9)).isEqualTo(5);
    }

    @Test
    void shrinksStepsWithinSteps() {
        Seeds.Script script =
                draws -> {
                    Steps told = new Steps();
                    draws.steps(
                            10,
                            () -> {
                                List<Integer> batch = new ArrayList<>();
                                draws.steps(10, () -> batch.add(draws.between(0, 9)));
                                told.step("send " + batch);
                                told.require(!batch.contains(9), "Nine.", "");
                            });
                };

        assertThatThrownBy(() -> Seeds.of(5).check(script))
                .hasMessage("Nine.\n\n   1. send [9]\n\n");
    }

    @Test
    void keepsToTheRuleThatWasBrokenFirst() {
        AtomicInteger runs = new AtomicInteger();
        Seeds.Script script =
                draws -> {
                    int value = draws.between(0, 1 << 20);
                    new Steps().require(runs.getAndIncrement() > 0 || value < 0, "First.", "");
                    new Steps().require(false, "Another.", "");
                };

        assertThatThrownBy(() -> Seeds.of(1).check(script)).hasMessageStartingWith("First.");
    }

    @Test
    void playsNoStallAgain() {
        AtomicInteger runs = new AtomicInteger();
        Seeds.Script script =
                draws -> {
                    runs.incrementAndGet();
                    draws.steps(9, () -> {});
                    throw Story.ofStall("It hangs.", List.of(), "");
                };

        assertThatThrownBy(() -> Seeds.of(3).check(script)).isInstanceOf(Story.class);
        assertThat(runs).hasValue(1);
    }

    @Test
    void shrinksWithNoMoreRunsThanItMay() {
        AtomicInteger runs = new AtomicInteger();
        Seeds.Script script =
                draws -> {
                    runs.incrementAndGet();
                    AtomicInteger sum = new AtomicInteger();
                    draws.steps(100, () -> sum.addAndGet(draws.between(1, 9)));
                    new Steps().require(sum.get() < 50, "Too much.", "");
                };

        assertThatThrownBy(() -> Seeds.of(1).shrinkingAtMost(7).check(script))
                .isInstanceOf(Story.class);
        assertThat(runs).hasValue(8);
    }

    @Test
    void drawsBothEndsSmallValuesAndBothSidesOfALimit() {
        Draws draws = Draws.of(1);
        List<Integer> values =
                IntStream.range(0, 200).mapToObj(_ -> draws.around(5000, 1, 1_000_000)).toList();

        assertThat(values)
                .contains(1, 4999, 5000, 5001, 1_000_000)
                .anyMatch(value -> value > 1 && value < 100)
                .allMatch(value -> value >= 1 && value <= 1_000_000);
    }

    @Test
    void aSeedGivesTheSameChoices() {
        List<Integer> all = IntStream.range(0, 20).boxed().toList();

        assertThat(Draws.of(7).shuffled(all))
                .isEqualTo(Draws.of(7).shuffled(all))
                .isNotEqualTo(Draws.of(8).shuffled(all))
                .containsExactlyInAnyOrderElementsOf(all);
    }
}
