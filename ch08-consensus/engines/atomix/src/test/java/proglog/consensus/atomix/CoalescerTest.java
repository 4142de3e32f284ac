package proglog.consensus.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Which run a caller gets the result of.
final class CoalescerTest {

    private final List<CompletableFuture<Integer>> runs = new ArrayList<>();
    private final Coalescer<Integer> coalescer = new Coalescer<>(this::start);

    private CompletableFuture<Integer> start() {
        runs.add(new CompletableFuture<>());
        return runs.getLast();
    }

    @Test
    void callersDuringARunShareTheNextOne() {
        CompletableFuture<Integer> first = coalescer.run();
        CompletableFuture<Integer> second = coalescer.run();
        CompletableFuture<Integer> third = coalescer.run();
        assertThat(runs).hasSize(1);

        runs.getFirst().complete(1);
        assertThat(first).isCompletedWithValue(1);
        assertThat(second).isNotDone();
        runs.getLast().complete(2);

        assertThat(second).isCompletedWithValue(2);
        assertThat(third).isCompletedWithValue(2);
        assertThat(runs).hasSize(2);
    }

    @Test
    void aFailedRunDoesNotStopTheNextOne() {
        CompletableFuture<Integer> first = coalescer.run();
        CompletableFuture<Integer> second = coalescer.run();

        runs.getFirst().completeExceptionally(new IllegalStateException("failed"));
        runs.getLast().complete(2);

        assertThat(first).isCompletedExceptionally();
        assertThat(second).isCompletedWithValue(2);
    }
}
