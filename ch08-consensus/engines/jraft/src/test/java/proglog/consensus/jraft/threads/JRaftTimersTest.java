package proglog.consensus.jraft.threads;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import proglog.consensus.TestNode;
import proglog.consensus.jraft.rpc.JRaftOptions;

final class JRaftTimersTest {

    private final JRaftTimers timers = new JRaftTimers();

    @BeforeAll
    static void sizeJRaft() {
        JRaftOptions.setSystemProperties();
    }

    @Test
    void theSharedSchedulerRunsTasksOnTheWorkersAfterAGroupHasStopped() {
        Scheduler scheduler = timers.getRaftScheduler(true, 1, "running");
        timers.getRaftScheduler(true, 1, "stopped").shutdown();
        CompletableFuture<Thread> ran = new CompletableFuture<>();

        var _ = scheduler.schedule(() -> ran.complete(Thread.currentThread()), 0, TimeUnit.SECONDS);

        assertThat(TestNode.get(ran).getName()).startsWith("raft-worker-");
    }

    @Test
    void aTaskOfTheSharedSchedulerCanBeCancelled() {
        Scheduler scheduler = timers.getRaftScheduler(true, 1, "test");

        assertThat(scheduler.schedule(() -> {}, 1, TimeUnit.HOURS).cancel(false)).isTrue();
    }
}
