package proglog.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import proglog.Background;

final class BackgroundThreadTest {

    private final CountDownLatch begun = new CountDownLatch(1);
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    private void work() throws InterruptedException {
        try {
            begun.countDown();
            new CountDownLatch(1).await();
        } finally {
            hasEnded.set(true);
        }
    }

    @Test
    void hasEndedWhenItIsClosed() throws InterruptedException {
        BackgroundThread thread = BackgroundThread.start("test", this::work);
        begun.await();

        thread.close();
        thread.close();

        assertThat(hasEnded).isTrue();
    }

    @Test
    void waitsForItsEndWhenTheCallerIsInterrupted() throws InterruptedException {
        BackgroundThread thread = BackgroundThread.start("test", this::work);
        begun.await();

        Thread.currentThread().interrupt();
        thread.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(hasEnded).isTrue();
    }

    @Test
    void mayCloseItself() {
        CompletableFuture<BackgroundThread> self = new CompletableFuture<>();
        BackgroundThread thread =
                BackgroundThread.start(
                        "test",
                        () -> {
                            self.join().close();
                            hasEnded.set(true);
                        });

        self.complete(thread);

        Background.until(hasEnded::get);
    }

    @Test
    void repeatsATaskThatFails() {
        Runnable task =
                () -> {
                    throw new ArithmeticException();
                };

        try (var _ = BackgroundThread.repeat("failing", Duration.ofMillis(1), task)) {
            Background.until(() -> BackgroundFailures.counts().getOrDefault("failing", 0L) >= 3);
        }
    }

    @Test
    void beginsWorkAgainThatHasFailed() throws InterruptedException {
        AtomicBoolean hasFailed = new AtomicBoolean();
        BackgroundThread.Work failsOnce =
                () -> {
                    if (!hasFailed.getAndSet(true)) {
                        throw new ArithmeticException();
                    }
                    work();
                };

        try (var _ = BackgroundThread.start("restarted", failsOnce)) {
            begun.await();
        }

        assertThat(BackgroundFailures.counts()).containsEntry("restarted", 1L);
    }

    @Test
    void repeatsATask() throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(3);

        try (var _ = BackgroundThread.repeat("test", Duration.ofMillis(1), runs::countDown)) {
            assertThat(runs.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }
}
