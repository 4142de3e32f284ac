package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import proglog.background.BackgroundThread;

final class DiskThreadTest {

    private final Semaphore disk = new Semaphore(0);
    private final CompletableFuture<Thread> started = new CompletableFuture<>();

    private DiskThread start(BackgroundThread.Work work) {
        return DiskThread.start(
                "test",
                () -> {
                    started.complete(Thread.currentThread());
                    work.run();
                });
    }

    @Test
    void closingWaitsUntilTheThreadHasEnded() {
        start(disk::acquire).close(Duration.ofSeconds(30));

        assertThat(started.join().isAlive()).isFalse();
    }

    @Test
    void abandonsAThreadThatHangsAndEndsItWhenTheDiskResponds() throws InterruptedException {
        DiskThread thread =
                start(() -> {
                    disk.acquireUninterruptibly();
                    disk.acquire();
                });

        thread.close(Duration.ofMillis(10));
        assertThat(started.join().isAlive()).isTrue();
        disk.release();
        assertThat(started.join().join(Duration.ofSeconds(30))).isTrue();
    }
}
