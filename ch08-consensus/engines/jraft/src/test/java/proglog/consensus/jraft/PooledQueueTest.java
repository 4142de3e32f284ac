package proglog.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.FSMCallerImpl;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.ReadOnlyServiceImpl;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.dsl.Disruptor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.consensus.TestNode;

/// The node has not started, and has the test's Disruptor queues in place of its own.
final class PooledQueueTest {

    private final NodeImpl node = new NodeImpl();
    private final FSMCallerImpl applier = new FSMCallerImpl();
    private final ExecutorService readTimer = Executors.newSingleThreadScheduledExecutor();
    private final Events proposals = Events.started();
    private final Events writes = Events.started();
    private final Events commits = Events.started();
    private final Events reads = Events.started();
    private final List<Events> queues = List.of(proposals, writes, commits, reads);
    private final CompletableFuture<Void> lock = new CompletableFuture<>();
    private Runnable stop = () -> {};

    @BeforeAll
    static void sizeJRaft() {
        JRaftOptions.setSystemProperties();
    }

    @BeforeEach
    void assembleNode() {
        var log = new LogManagerImpl();
        var readService = new ReadOnlyServiceImpl();
        PrivateMember.LOG_MANAGER.set(node, log);
        PrivateMember.FSM_CALLER.set(node, applier);
        PrivateMember.READ_SERVICE.set(node, readService);
        PrivateMember.PROPOSAL_QUEUE.set(node, proposals);
        PrivateMember.WRITE_QUEUE.set(log, writes);
        PrivateMember.APPLY_QUEUE.set(applier, commits);
        PrivateMember.READ_QUEUE.set(readService, reads);
        PrivateMember.READ_TIMER.set(readService, readTimer);
    }

    @AfterEach
    void stopNode() {
        lock.complete(null);
        awaitEndOfOwnThreads();
        stop.run();
    }

    @Test
    void endsTheTimerForReads() {
        replaceThreads();

        assertThat(readTimer.isShutdown()).isTrue();
    }

    @Test
    void eachQueueHandlesMoreEventsThanItHoldsOnceAndInOrder() {
        replaceThreads();

        for (Events queue : queues) {
            for (int i = 0; i < 20; i++) {
                TestNode.get(queue.nextThread());
            }
            assertThat(queue.handled).isEqualTo(LongStream.range(0, 20).boxed().toList());
        }
    }

    @Test
    void eventsThatArriveDuringABatchFormTheNextBatch() {
        replaceThreads();

        proposals.add(() -> {
            for (int i = 0; i < 3; i++) {
                proposals.add(() -> {});
            }
        });

        Background.until(() -> proposals.handled.size() >= 4);
        assertThat(proposals.batchEnds).containsExactly(0L, 3L);
    }

    @Test
    void consecutiveWritesStayOnOneThreadThatMayBlock() {
        replaceThreads();
        List<Thread> threads = new CopyOnWriteArrayList<>();

        writes.add(() -> {
            threads.add(Thread.currentThread());
            writes.add(() -> threads.add(Thread.currentThread()));
        });

        Background.until(() -> threads.size() == 2);
        assertThat(threads.getLast()).isSameAs(threads.getFirst());
        assertThat(threads.getLast().getName()).startsWith("raft-writer-");
    }

    @Test
    void jraftKnowsWhichThreadAppliesEntries() {
        replaceThreads();

        var isKnown =
                CompletableFuture.supplyAsync(
                        () ->
                                Thread.currentThread()
                                        .equals(PrivateMember.APPLY_THREAD.get(applier)),
                        commits::add);

        assertThat(TestNode.get(isKnown)).isTrue();
    }

    @Test
    void aFailureGoesToTheExceptionHandlerAndTheQueueContinues() {
        replaceThreads();
        var failure = new IllegalStateException("on purpose");

        proposals.add(() -> {
            throw failure;
        });
        TestNode.get(proposals.nextThread());

        assertThat(proposals.failures).containsExactly(failure);
    }

    @Test
    void waitsForTheEventOfJRaftsThreadEvenIfInterrupted() {
        proposals.add(lock::join);
        Background.until(() -> proposals.handled.size() == 1);
        proposals.interruptsFirstHalt = true;

        stop = PooledQueue.replaceThreadsOf(node, new Quiescence());
        CompletableFuture<Thread> next = proposals.nextThread();
        Background.until(() -> proposals.halts.get() >= 3);
        assertThat(next).isNotDone();
        lock.complete(null);

        assertThat(TestNode.get(next).getName()).startsWith("raft-worker-");
        assertThat(proposals.handled).containsExactly(0L, 1L);
    }

    @Test
    void afterQuiescenceEachQueueGetsNewEventsOfItsOwnKind() {
        Quiescence quiescence = new Quiescence();
        stop = PooledQueue.replaceThreadsOf(node, quiescence);
        awaitEndOfOwnThreads();
        assertThat(quiescence.quiesce(Duration.ZERO)).isTrue();

        queues.forEach(queue -> TestNode.get(queue.nextThread()));

        assertThat(queues.stream().map(queue -> queue.get(0).getClass().getSimpleName()))
                .containsExactly(
                        "LogEntryAndClosure", "StableClosureEvent", "ApplyTask", "ReadIndexEvent");
    }

    private void replaceThreads() {
        stop = PooledQueue.replaceThreadsOf(node, new Quiescence());
        awaitEndOfOwnThreads();
    }

    private void awaitEndOfOwnThreads() {
        queues.forEach(queue -> TestNode.get(queue.ownThreadEnded));
    }

    /// A queue of eight tasks that records how they are handled.
    private static final class Events extends Disruptor<Object>
            implements ExceptionHandler<Object> {

        final Map<Long, Runnable> tasks = new ConcurrentHashMap<>();
        final List<Long> handled = new CopyOnWriteArrayList<>();
        final List<Long> batchEnds = new CopyOnWriteArrayList<>();
        final List<Throwable> failures = new CopyOnWriteArrayList<>();
        final AtomicInteger halts = new AtomicInteger();
        final CompletableFuture<Void> ownThreadEnded;
        volatile boolean interruptsFirstHalt;

        private Events(CompletableFuture<Void> ownThreadEnded) {
            super(Object::new, 8, completing(ownThreadEnded));
            this.ownThreadEnded = ownThreadEnded;
        }

        private static ThreadFactory completing(CompletableFuture<Void> ended) {
            return work ->
                    Thread.ofPlatform()
                            .daemon()
                            .unstarted(() -> {
                                work.run();
                                ended.complete(null);
                            });
        }

        @SuppressWarnings("unchecked") // Disruptor takes a generic array of handlers
        static Events started() {
            Events queue = new Events(new CompletableFuture<>());
            queue.handleEventsWith(queue::handle);
            queue.setDefaultExceptionHandler(queue);
            queue.start();
            return queue;
        }

        void add(Runnable task) {
            publishEvent((_, sequence) -> tasks.put(sequence, task));
        }

        /// Adds an event, and tells which thread has handled it.
        CompletableFuture<Thread> nextThread() {
            return CompletableFuture.supplyAsync(Thread::currentThread, this::add);
        }

        private void handle(Object event, long sequence, boolean endsBatch) {
            if (endsBatch) {
                batchEnds.add(sequence);
            }
            handled.add(sequence);
            Objects.requireNonNull(tasks.get(sequence)).run();
        }

        @Override
        public void halt() {
            super.halt();
            if (halts.incrementAndGet() == 1 && interruptsFirstHalt) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void handleEventException(Throwable failure, long sequence, Object event) {
            failures.add(failure);
        }

        @Override
        public void handleOnStartException(Throwable failure) {
            failures.add(failure);
        }

        @Override
        public void handleOnShutdownException(Throwable failure) {
            failures.add(failure);
        }
    }
}
