package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;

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

        assertThat(FanOut.CALLS.map(partitions, read)).isEqualTo(partitions);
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

        assertThatThrownBy(() -> FanOut.CALLS.map(List.of(0, 1), read)).isSameAs(failure);
        assertThat(deadline.await(wasInterrupted)).isTrue();
    }

    @Test
    void runsAsManyTasksAtOnceAsItsWidthAndNoMore() {
        AtomicInteger begun = new AtomicInteger();
        Function<Integer, Thread> read =
                _ -> {
                    if (begun.incrementAndGet() == 3) {
                        last.complete(0);
                    }
                    var _ = deadline.await(last);
                    return Thread.currentThread();
                };

        var threads = FanOut.CALLS.atMost(3).map(IntStream.range(0, 100).boxed().toList(), read);

        assertThat(Set.copyOf(threads)).hasSize(3);
        assertThatThrownBy(() -> FanOut.CALLS.atMost(0)).hasMessageContaining("1 or more");
    }

    @Test
    void aFailureAwaitsAndReportsTheChangesThatHaveBegunAndBeginsNoOther() {
        var failure = new LogUnavailableException("no leader");
        var failing = new CompletableFuture<Thread>();
        List<Integer> done = new ArrayList<>();
        Function<Integer, Integer> change =
                partition -> {
                    if (partition == 0) {
                        failing.complete(Thread.currentThread());
                        var _ = deadline.await(last);
                        throw failure;
                    }
                    last.complete(0);
                    Thread other = deadline.await(failing);
                    assertThat(deadline.poll(Duration.ofMillis(1), () -> !other.isAlive()))
                            .isTrue();
                    return partition;
                };

        assertThatThrownBy(() ->
                        FanOut.CALLS.atMost(2).forEach(List.of(0, 1, 2, 3), change, done::add))
                .isSameAs(failure);
        assertThat(done).containsExactly(1);
    }

    @Test
    void aTaskThatHangsFailsAReadAndLeavesAChangeInDoubt() {
        FanOut impatient = new FanOut(2, Duration.ofMillis(1));
        Function<Integer, Integer> hanging = _ -> deadline.await(last);

        assertThatThrownBy(() -> impatient.map(List.of(0), hanging))
                .isInstanceOf(LogUnavailableException.class);
        assertThatThrownBy(() -> impatient.forEach(List.of(0), hanging, _ -> {}))
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessageContaining("has not responded");
    }

    @Test
    void tasksHaveTheContextOfTheCaller() throws Exception {
        Context.Key<String> key = Context.key("caller");

        assertThat(
                        Context.current()
                                .withValue(key, "billing")
                                .call(() -> FanOut.CALLS.map(List.of(0), _ -> key.get())))
                .containsExactly("billing");
    }

    @Test
    void aFailureOfAFileIsThrownAsItIs() {
        IOException full = new IOException("no space left");
        Callable<Integer> failing =
                () -> {
                    throw full;
                };

        assertThatThrownBy(() -> FanOut.onFiles(List.of(() -> 0, failing))).isSameAs(full);
    }

    @Test
    void anInterruptEndsTheWaitAndStays() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> FanOut.CALLS.map(List.of(0), _ -> deadline.await(last)))
                .isInstanceOf(LogUnavailableException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
