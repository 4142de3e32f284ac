package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.LogUnavailableException;

final class FanOutTest {

    private final Deadline deadline = Deadline.after(Duration.ofMinutes(1));
    private final CompletableFuture<Integer> last = new CompletableFuture<>();

    @Test
    void aSlowPartitionDelaysNoOtherAndKeepsItsPlace() {
        List<Integer> partitions = IntStream.range(0, 100).boxed().toList();
        Function<Integer, Integer> read =
                partition -> {
                    if (partition == 99) {
                        last.complete(0);
                    }
                    return partition == 0 ? deadline.await(last) : partition;
                };

        assertThat(FanOut.map(partitions, read)).isEqualTo(partitions);
    }

    @Test
    void aFailureIsThrownAsItIsAndInterruptsTheOtherReads() {
        var failure = new LogUnavailableException("no leader");
        var wasInterrupted = new CompletableFuture<Boolean>();
        Function<Integer, Boolean> read =
                partition -> {
                    if (partition == 0) {
                        var _ = deadline.await(last);
                        throw failure;
                    }
                    last.complete(0);
                    var _ = deadline.poll(Duration.ofSeconds(1), () -> false);
                    return wasInterrupted.complete(Thread.currentThread().isInterrupted());
                };

        assertThatThrownBy(() -> FanOut.map(List.of(0, 1), read)).isSameAs(failure);
        assertThat(deadline.await(wasInterrupted)).isTrue();
    }

    @Test
    void anInterruptEndsTheWaitAndStays() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> FanOut.map(List.of(0), _ -> deadline.await(last)))
                .isInstanceOf(LogUnavailableException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
