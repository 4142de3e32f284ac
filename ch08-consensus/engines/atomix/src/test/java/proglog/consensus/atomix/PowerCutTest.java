package proglog.consensus.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.LeaderCalls;

/// Acknowledged entries survive when all nodes lose power at once.
@Tag("cluster")
final class PowerCutTest {

    private static final int WORDS = 300;
    private static final int BATCH = 20;

    @TempDir private Path folder;

    @Test
    void threeNodesLoseNothing() throws Exception {
        assertThat(lost(UnaryOperator.identity(), "a", "b", "c")).isEmpty();
    }

    @Test
    void aSingleNodeLosesNothing() throws Exception {
        assertThat(lost(UnaryOperator.identity(), "a")).isEmpty();
    }

    // Were this not so, the tests above would prove nothing.
    @Test
    void withoutTheRepairTheyLoseEverything() throws Exception {
        assertThat(lost(PowerCutTest::asShipped, "a", "b", "c")).hasSize(WORDS);
    }

    @Test
    void withoutTheRepairASingleNodeDoes() throws Exception {
        assertThat(lost(PowerCutTest::asShipped, "a")).hasSize(WORDS);
    }

    private static DurableAppends asShipped(DurableAppends repaired) {
        return new DurableAppends(() -> CompletableFuture.completedFuture(null));
    }

    private List<String> lost(UnaryOperator<DurableAppends> repair, String... names)
            throws Exception {
        PowerCut power = new PowerCut();
        try (TestCluster cluster = TestCluster.of(folder, _ -> power.disk(), repair, names)) {
            List<Path> directories = List.of(names).stream().map(cluster::directory).toList();
            List<String> acknowledged = acknowledged(cluster);
            power.cut(directories);
            for (String name : names) {
                cluster.stop(name);
            }
            power.restore(directories);
            for (String name : names) {
                cluster.start(name);
            }
            cluster.say("after");
            acknowledged.removeAll(cluster.leader().words().words());
            return acknowledged;
        }
    }

    // A busy machine may change the leader meanwhile, and the new one then gets the batch again.
    private static List<String> acknowledged(TestCluster cluster) {
        List<String> words = IntStream.range(0, WORDS).mapToObj(i -> "word " + i).toList();
        for (int from = 0; from < WORDS; from += BATCH) {
            List<String> batch = words.subList(from, from + BATCH);
            LeaderCalls.repeat(() ->
                    CompletableFuture.allOf(
                            batch.stream()
                                    .map(cluster.leader()::propose)
                                    .toArray(CompletableFuture<?>[]::new)));
        }
        return new ArrayList<>(words);
    }
}
