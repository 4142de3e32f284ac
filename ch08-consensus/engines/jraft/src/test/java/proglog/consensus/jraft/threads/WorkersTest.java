package proglog.consensus.jraft.threads;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.NodeImpl;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.consensus.TestNode;
import proglog.consensus.jraft.rpc.JRaftOptions;

final class WorkersTest {

    private final CompletableFuture<Void> lock = new CompletableFuture<>();

    @AfterEach
    void unlock() {
        lock.complete(null);
    }

    @Test
    void aTaskThatAnotherAddsWakesNoThread() {
        Workers workers = new Workers("test", 1, Duration.ofHours(1));
        List<Thread> threads = new CopyOnWriteArrayList<>();

        workers.execute(() -> {
            threads.add(Thread.currentThread());
            workers.execute(() -> threads.add(Thread.currentThread()));
        });

        Background.until(() -> threads.size() == 2);
        assertThat(threads.getLast()).isSameAs(threads.getFirst());
    }

    @Test
    void anEagerPoolBeginsSoManyTasksAtOnceAndQueuesTheOthers() {
        Workers workers = Workers.eager("test", 3, Duration.ofHours(1));
        List<Thread> threads = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 10; i++) {
            workers.execute(() -> {
                threads.add(Thread.currentThread());
                lock.join();
            });
        }

        Background.until(() -> threads.size() == 3);
        assertThat(workers.mayGoOn()).isFalse();
        unlock();
        Background.until(() -> threads.size() == 10);
        assertThat(threads.stream().distinct()).hasSize(3);
        assertThat(workers.mayGoOn()).isTrue();
    }

    @Test
    void blockedTasksHoldUpNoOtherTask() {
        Workers workers = new Workers("test", 1, Duration.ofMillis(1));
        for (int i = 0; i < 100; i++) {
            workers.execute(lock::join);
        }

        assertThat(TestNode.get(CompletableFuture.supplyAsync(() -> "ran", workers)))
                .isEqualTo("ran");
    }

    @Test
    void aThreadThatIsSlowToStartHoldsUpNoOtherCaller() {
        CompletableFuture<Void> starting = new CompletableFuture<>();
        ThreadFactory slow =
                work ->
                        new Thread(work) {
                            @Override
                            public void start() {
                                starting.complete(null);
                                lock.join();
                                super.start();
                            }
                        };
        Workers workers = new Workers(slow, 1, Duration.ofHours(1));
        Thread.ofPlatform().start(() -> workers.execute(() -> {}));
        TestNode.get(starting);

        CompletableFuture<Void> ran = new CompletableFuture<>();
        TestNode.get(CompletableFuture.runAsync(() -> workers.execute(() -> ran.complete(null))));
        unlock();
        TestNode.get(ran);
    }

    @Test
    void aMailboxKeepsItsOrderBehindABlockedTaskAndAfterAFailure() {
        Workers workers = new Workers("test", 4, Duration.ofMillis(1));
        Mailbox mailbox = new Mailbox(workers);
        List<Integer> ran = new CopyOnWriteArrayList<>();
        mailbox.execute(lock::join);
        mailbox.execute(() -> {
            throw new IllegalStateException("on purpose");
        });
        IntStream.range(0, 100).forEach(i -> mailbox.execute(() -> ran.add(i)));

        TestNode.get(CompletableFuture.runAsync(() -> {}, new Mailbox(workers)));
        assertThat(ran).isEmpty();
        unlock();

        Background.until(() -> mailbox.size() == 0);
        assertThat(ran).hasSize(100).isSorted();
    }

    @Test
    void electionsThatWaitForTheDiskHoldUpNoOtherElection() {
        JRaftOptions.setSystemProperties();
        var timer = NodeImpl.TIMER_FACTORY.getElectionTimer(true, "test");
        CompletableFuture<String> other = new CompletableFuture<>();
        for (int i = 0; i <= Runtime.getRuntime().availableProcessors(); i++) {
            timer.newTimeout(_ -> lock.join(), 0, TimeUnit.MILLISECONDS);
        }

        timer.newTimeout(_ -> other.complete("ran"), 1, TimeUnit.MILLISECONDS);

        assertThat(TestNode.get(other)).isEqualTo("ran");
        timer.stop();
    }

    @Test
    void isIdleOnlyWithoutTasks() {
        Workers workers = new Workers("test", 1, Duration.ofHours(1));
        assertThat(workers.isIdle()).isTrue();

        workers.execute(lock::join);
        assertThat(workers.isIdle()).isFalse();

        unlock();
        Background.until(workers::isIdle);
    }

    @Test
    void anIdleThreadWaitsForTheNextTask() {
        Workers workers = new Workers("test", 1, Duration.ofHours(1));
        Thread first = TestNode.get(CompletableFuture.supplyAsync(Thread::currentThread, workers));
        Background.until(() -> first.getState() == Thread.State.TIMED_WAITING);

        assertThat(TestNode.get(CompletableFuture.supplyAsync(Thread::currentThread, workers)))
                .isSameAs(first);
    }

    @Test
    void theInterruptOfATaskDoesNotReachTheNextTask() {
        Workers workers = new Workers("test", 1, Duration.ofHours(1));

        workers.execute(() -> Thread.currentThread().interrupt());

        assertThat(TestNode.get(CompletableFuture.supplyAsync(Thread::interrupted, workers)))
                .isFalse();
    }

    @Test
    void aSecondThreadStartsOnlyWhenTheQueueHasFallenBehind() {
        AtomicInteger created = new AtomicInteger();
        ThreadFactory counting =
                work -> {
                    created.incrementAndGet();
                    return Thread.ofPlatform().daemon().unstarted(work);
                };
        Workers workers = new Workers(counting, 2, Duration.ofHours(1));
        CompletableFuture<Void> running = new CompletableFuture<>();
        workers.execute(() -> {
            running.complete(null);
            lock.join();
        });
        TestNode.get(running);

        CompletableFuture<Void> waiting = CompletableFuture.runAsync(() -> {}, workers);
        assertThat(created).hasValue(1);

        Background.until(() -> {
            workers.execute(() -> {});
            return waiting.isDone();
        });
        assertThat(created).hasValue(2);
    }

    @Test
    void aTaskMayWaitForATaskThatItHasAdded() {
        Workers workers = new Workers("test", 1, Duration.ofMillis(10));

        var outer =
                CompletableFuture.supplyAsync(
                        () -> CompletableFuture.supplyAsync(() -> "ran", workers).join(), workers);

        assertThat(TestNode.get(outer)).isEqualTo("ran");
    }

    @Test
    void theThreadsDoubleWhileAllAreBlocked() {
        CompletableFuture<Void> queued = new CompletableFuture<>();
        AtomicInteger created = new AtomicInteger();
        List<Integer> sizes = new CopyOnWriteArrayList<>(); // of the pool, as each thread begins
        ThreadFactory counting =
                work -> {
                    created.incrementAndGet();
                    return Thread.ofPlatform()
                            .daemon()
                            .unstarted(() -> {
                                sizes.add(created.get());
                                queued.join();
                                work.run();
                            });
                };
        Workers workers = new Workers(counting, 1, Duration.ofMillis(1));
        for (int i = 0; i < 8; i++) {
            workers.execute(lock::join);
        }

        queued.complete(null);

        Background.until(() -> sizes.size() == 8);
        assertThat(sizes).containsExactly(1, 2, 4, 4, 8, 8, 8, 8);
    }
}
