package proglog.observability;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.LogUnavailableException;
import proglog.observability.HealthReport.Finding;

/// [Health#ready] and [Health#tell]. When a process is live, when it is ready, and what a check
/// does that throws or hangs.
final class HealthTest {

    private static final Finding SERVING = new Finding("server", "");

    private final Health health = new Health();
    private volatile String problem = "";

    private Optional<String> problem() {
        return Optional.of(problem).filter(is -> !is.isEmpty());
    }

    @Test
    void isLiveButNotReadyBeforeItHasStarted() {
        assertThat(health.live().holds()).as("whether it is live").isTrue();
        assertThat(health.ready().checks()).containsExactly(new Finding("server", "starting"));

        health.started();

        assertThat(health.ready()).isEqualTo(new HealthReport(List.of(SERVING)));
        assertThat(health.ready().holds()).as("whether it is ready").isTrue();
    }

    @Test
    void isNeverReadyAgainOnceItIsStopping() {
        health.started();

        health.stopping();

        assertThat(health.ready().checks()).containsExactly(new Finding("server", "stopping"));
        assertThat(health.live().holds()).as("whether it is live").isTrue();
    }

    @Test
    void isReadyWhileItsChecksHold() {
        problem = "no leader";
        health.addReady("cluster", this::problem);
        health.started();

        assertThat(health.ready().checks())
                .containsExactly(SERVING, new Finding("cluster", "no leader"));
        problem = "";
        assertThat(health.ready().holds()).as("whether it is ready").isTrue();
    }

    @Test
    void aLiveCheckCountsForReadyToo() {
        health.addLive("threads", () -> Optional.of("none left")).started();

        assertThat(health.live().checks()).containsExactly(new Finding("threads", "none left"));
        assertThat(health.ready().holds()).as("whether it is ready").isFalse();
    }

    @Test
    void aCheckThatThrowsFailsWithItsReason() {
        health.addReady(
                "log",
                () -> {
                    throw new LogUnavailableException("the log is closed");
                });
        health.addReady(
                "disk",
                () -> {
                    throw new IOException("no space left");
                });
        health.addReady(
                "mistake",
                () -> {
                    throw new IllegalStateException("at proglog.Secret");
                });
        health.started();

        assertThat(health.ready().checks())
                .containsExactly(
                        SERVING,
                        new Finding("log", "the log is closed"),
                        new Finding("disk", "no space left"),
                        new Finding("mistake", "the check itself failed"));
    }

    @Test
    void aCheckThatHangsFailsInTimeAndIsInterrupted() {
        Health impatient = new Health(Duration.ofMillis(300));
        CountDownLatch interrupted = new CountDownLatch(1);
        impatient.addReady("peer", () -> hang(interrupted));
        impatient.addReady("log", Optional::empty);
        impatient.started();

        assertThat(impatient.ready().checks())
                .containsExactly(
                        SERVING,
                        new Finding("peer", "no response within 300 ms"),
                        new Finding("log", ""));
        Background.until(() -> interrupted.getCount() == 0);
    }

    private static Optional<String> hang(CountDownLatch interrupted) throws InterruptedException {
        try {
            new CountDownLatch(1).await();
        } finally {
            interrupted.countDown();
        }
        return Optional.empty();
    }

    @Test
    void aCheckThatIgnoresItsInterruptHoldsOneThreadOnly() {
        Health impatient = new Health(Duration.ofMillis(5));
        AtomicInteger runs = new AtomicInteger();
        CountDownLatch released = new CountDownLatch(1);
        impatient.addLive(
                "stubborn",
                () -> {
                    runs.incrementAndGet();
                    Background.until(() -> released.getCount() == 0);
                    return Optional.empty();
                });

        for (int asked = 0; asked < 5; asked++) {
            assertThat(impatient.live().holds()).as("whether it is live").isFalse();
        }

        assertThat(runs).hasValue(1);
        released.countDown();
        Background.until(() -> impatient.live().holds());
    }

    @Test
    void tellsItsListenersEachChangeOnce() {
        List<Boolean> states = new ArrayList<>();
        health.addReady("log", this::problem);
        health.listen(states::add);
        assertThat(states).containsExactly(false);

        health.started();
        var _ = health.ready();
        assertThat(states).containsExactly(false, true);

        problem = "full";
        var _ = health.ready();
        problem = "";
        var _ = health.ready();
        health.stopping();
        var _ = health.ready();
        assertThat(states).containsExactly(false, true, false, true, false);
    }

    @Test
    void runsItsChecksAtTheSameTime() {
        Health patient = new Health(Duration.ofSeconds(20));
        CountDownLatch begun = new CountDownLatch(2);
        HealthCheck waitsForTheOther =
                () -> {
                    begun.countDown();
                    begun.await();
                    return Optional.empty();
                };
        patient.addLive("first", waitsForTheOther).addLive("second", waitsForTheOther);

        assertThat(patient.live().checks())
                .as("two checks, each of which waits until the other has begun")
                .containsExactly(new Finding("first", ""), new Finding("second", ""));
    }

    @Test
    void doesNotTellOfReadinessOnceItIsStopping() {
        List<Boolean> states = new CopyOnWriteArrayList<>();
        health.started();
        health.listen(states::add);
        health.addReady(
                "log",
                () -> {
                    health.stopping();
                    return Optional.empty();
                });

        var _ = health.ready();

        assertThat(states)
                .as("what a listener hears if the process begins to stop during a check")
                .containsExactly(true, false);
    }

    @Test
    void tellsItsListenersWhileItIsWatched() {
        AtomicBoolean isReady = new AtomicBoolean();
        health.addReady("log", this::problem);
        health.listen(isReady::set);
        health.started();
        try (HealthWatch watch = HealthWatch.start(health, Duration.ofMillis(1))) {
            problem = "full";
            Background.until(() -> !isReady.get());

            problem = "";
            Background.until(isReady::get);
            watch.close();
        }
    }
}
