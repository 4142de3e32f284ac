package proglog.course.client;

import static java.util.concurrent.TimeUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.NameResolver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.Test;
import proglog.course.client.WatchedResolver.Settings;

final class WatchedResolverTest {

    /// Sets a periodic timer, and cancels it just after a run. The executor then queues it again.
    private static final class CancelsAfterARun extends NameResolver {

        private final ScheduledThreadPoolExecutor executor;
        private final ScheduledFuture<?> timer;

        CancelsAfterARun(Args args) {
            executor = (ScheduledThreadPoolExecutor) args.getScheduledExecutorService();
            timer = executor.scheduleWithFixedDelay(this::refresh, 1, 1, HOURS);
        }

        @Override
        public String getServiceAuthority() {
            return "localhost";
        }

        @Override
        public void start(Listener2 listener) {}

        @Override
        public void shutdown() {
            executor.remove((Runnable) timer);
            timer.cancel(false);
            executor.getQueue().add((Runnable) timer);
        }
    }

    @Test
    void aCancelledTimerIsNotSetEvenIfItsExecutorHasQueuedItAgain() {
        try (var network = new WatchedResolver(3, false)) {
            var settings = new Settings(List.of("a"), Duration.ofMinutes(1), Duration.ofHours(1));
            NameResolver resolver =
                    network.start(settings, (_, args) -> new CancelsAfterARun(args));
            assertThat(network.timers(_ -> true)).hasSize(1);

            network.inContext(resolver::shutdown);

            assertThat(network.timers(_ -> true)).isEmpty();
        }
    }
}
