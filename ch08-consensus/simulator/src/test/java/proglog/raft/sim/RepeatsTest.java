package proglog.raft.sim;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A loop is told by its first round and its last line.
final class RepeatsTest {

    private static List<String> rounds(int count) {
        return IntStream.range(0, count)
                .boxed()
                .flatMap(i -> Stream.of("a sends \"v" + "x".repeat(i) + '"', "b has index " + i))
                .toList();
    }

    @Test
    void foldsRoundsThatDifferInNumbersAndValues() {
        assertThat(Repeats.told(rounds(50), _ -> false)).containsExactly(0, 1, 99);
    }

    @Test
    void tellsTwoRoundsWhole() {
        assertThat(Repeats.told(rounds(2), _ -> false)).containsExactly(0, 1, 2, 3);
    }

    @Test
    void tellsALineThatIsNeeded() {
        assertThat(Repeats.told(rounds(50), place -> place == 40))
                .containsExactly(0, 1, 39, 40, 99);
    }

    @Test
    void tellsAnEventInALoopThoughItHasHappenedOnceBefore() {
        List<String> lines =
                Stream.of(List.of("c crashes"), rounds(5), List.of("c crashes"), rounds(5))
                        .flatMap(List::stream)
                        .toList();

        assertThat(Repeats.told(lines, _ -> false)).containsExactly(0, 1, 2, 10, 11, 21);
    }

    @Test
    void foldsTheSentencesOfAStep() {
        String told =
                IntStream.range(0, 98).mapToObj("v%s is stored."::formatted).collect(joining(" "));

        assertThat(Repeats.fold("a commits. " + told))
                .isEqualTo("a commits. v0 is stored. (96 more like that) v97 is stored.");
    }
}
