package proglog.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RaceTest {

    private final Race race = new Race();
    private final List<String> order = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void equalClustersScoreAlikeOnAMachineThatGetsFaster(int clusters) throws InterruptedException {
        IntStream.range(0, clusters).forEach(i -> enter("cluster " + i));

        assertThat(
                        race.run(5, 1).stream()
                                .map(result ->
                                        result.turns().stream()
                                                .mapToDouble(Race.Turn::appendsPerSecond)
                                                .sum())
                                .distinct())
                .hasSize(1);
    }

    @Test
    void theOrderRotatesAndTurnsAroundAndTheWarmUpDoesNotCount() throws InterruptedException {
        List.of("a", "b", "c").forEach(this::enter);

        assertThat(race.run(1, 1)).allSatisfy(result -> assertThat(result.turns()).hasSize(6));
        assertThat(String.join("", order))
                .isEqualTo("abc bca cab abc acb cba bac".replace(" ", ""));
    }

    @Test
    void aClusterThatFailsCostsOnlyItsOwnResult() throws InterruptedException {
        race.enter(
                "a",
                () -> {
                    throw new IOException("no start");
                });
        race.enter(
                "b",
                () ->
                        () -> {
                            throw new IllegalStateException();
                        });
        enter("c");

        List<Race.Result> results = race.run(1, 1);

        assertThat(results)
                .map(result -> result.failure().orElse(""))
                .containsExactly("no start", "java.lang.IllegalStateException", "");
        assertThat(results.getLast().turns()).hasSize(4);
    }

    private void enter(String name) {
        race.enter(
                name,
                () ->
                        () -> {
                            order.add(name);
                            return new Race.Turn(order.size(), 1, 1);
                        });
    }
}
