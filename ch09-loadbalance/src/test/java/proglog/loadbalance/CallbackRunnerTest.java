package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.Background;
import proglog.Bytes;
import proglog.Deadline;
import proglog.loadbalance.CallbackRunner.Job;

/// A callback that begins to wait for this library leaves the later ones to another thread.
final class CallbackRunnerTest {
    private final CallbackRunner runner = new CallbackRunner();

    static Stream<Named<Callable<?>>> waits() {
        return Stream.of(
                Named.of("get", () -> interrupted(new SendFuture<>()).get()),
                Named.of("get in time", () -> new SendFuture<>().get(0, TimeUnit.SECONDS)),
                Named.of(
                        "get a dependent future",
                        () -> interrupted(new SendFuture<>().thenApply(_ -> 1)).get()),
                Named.of("join", () -> completedOnceAwaited().join()),
                Named.of("flush", CallbackRunnerTest::flush),
                Named.of("send to a full buffer", CallbackRunnerTest::overfill));
    }

    private static <T> Future<T> interrupted(Future<T> future) {
        Thread.currentThread().interrupt();
        return future;
    }

    private static SendFuture<Boolean> completedOnceAwaited() {
        SendFuture<Boolean> future = new SendFuture<>();
        Thread.startVirtualThread(() -> {
            Background.until(() -> future.getNumberOfDependents() > 0);
            future.complete(true);
        });
        return future;
    }

    private static boolean flush() throws InterruptedException {
        new SendResults(SendResults.NO_LISTENER).await();
        return true;
    }

    private static boolean overfill() {
        var buffer =
                new SendBuffer(
                        ProducerConfig.defaults().withBufferBytes(1),
                        () -> 7,
                        new ScriptedChannel(),
                        new SeenOffsets(),
                        SendResults.NO_LISTENER);
        buffer.add(PendingSend.of(Bytes.EMPTY), Deadline.never());
        buffer.add(PendingSend.of(Bytes.EMPTY), Deadline.after(Duration.ZERO));
        return true;
    }

    @ParameterizedTest
    @MethodSource("waits")
    void aCallbackIsOvertakenAsSoonAsItWaits(Callable<?> wait) throws Exception {
        SendFuture<Thread> first = new SendFuture<>();
        SendFuture<Thread> second = new SendFuture<>();

        runner.add(
                Job.once(() -> {
                    new FutureTask<>(wait).run(); // however the wait ends
                    first.complete(Thread.currentThread());
                }),
                Job.once(() -> second.complete(Thread.currentThread())));

        assertThat(second.get()).isNotNull().isNotSameAs(first.get());
    }

    @Test
    void flushingWaitsForACallbackThatWasOvertaken() throws Exception {
        SendFuture<Boolean> goOn = new SendFuture<>();
        SendFuture<Boolean> isInCallback = new SendFuture<>();
        runner.add(
                Job.once(goOn::join),
                Job.once(() -> isInCallback.complete(CallbackRunner.isInCallback())));
        assertThat(isInCallback.get()).isTrue();
        assertThat(CallbackRunner.isInCallback()).isFalse();

        try (var flushing =
                Background.start(() -> {
                    runner.awaitOvertaken(Deadline.after(Duration.ofHours(1)));
                    return goOn.isDone();
                })) {
            flushing.awaitBlocked();
            goOn.complete(true);

            assertThat(flushing.result()).isTrue();
        }
    }
}
