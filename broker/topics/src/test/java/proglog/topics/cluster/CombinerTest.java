package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.LogUnavailableException;
import proglog.topics.replicas.ScriptedNode;

final class CombinerTest {

    private final Combiner<String> combiner = new Combiner<>();
    private final List<List<String>> committed = new CopyOnWriteArrayList<>();

    @Test
    void itemsThatArriveDuringACommitShareTheNextOne() throws InterruptedException {
        List<Thread> threads =
                Stream.of(List.of("a"), List.of("b", "c"), List.of("d"))
                        .map(items -> new Thread(() -> combiner.commit(items, committed::add)))
                        .toList();

        combiner.commit(
                List.of("first"),
                _ -> {
                    for (Thread thread : threads) {
                        thread.start();
                        ScriptedNode.await(() -> thread.getState() == Thread.State.WAITING);
                    }
                });
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(committed).hasSize(1);
        assertThat(committed.getFirst()).containsExactlyInAnyOrder("a", "b", "c", "d");
    }

    @Test
    void aFailedCommitFailsItsCaller() {
        assertThatThrownBy(() ->
                        combiner.commit(
                                List.of("a"),
                                _ -> {
                                    throw new LogUnavailableException("no node leads");
                                }))
                .hasMessageContaining("no node leads");
    }
}
