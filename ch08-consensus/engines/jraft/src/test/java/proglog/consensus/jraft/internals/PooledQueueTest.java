package proglog.consensus.jraft.internals;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.DisruptorBuilder;
import com.alipay.sofa.jraft.util.LogExceptionHandler;
import com.lmax.disruptor.dsl.Disruptor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.consensus.TestNode;
import proglog.consensus.jraft.rpc.JRaftOptions;
import proglog.consensus.jraft.threads.GroupThreads;

final class PooledQueueTest {

    private final AtomicInteger created = new AtomicInteger();
    private final AtomicInteger turns = new AtomicInteger();
    private final Map<Long, Runnable> tasks = new ConcurrentHashMap<>();
    private final List<Long> handled = new CopyOnWriteArrayList<>();
    private final List<Long> batchEnds = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final PooledQueue pooled;
    private final Disruptor<Object> queue;

    @SuppressWarnings("unchecked") // Disruptor takes a generic array of handlers
    PooledQueueTest() {
        DisruptorBuilder<Object> builder =
                DisruptorBuilder.newInstance()
                        .setRingBufferSize(8)
                        .setEventFactory(created::incrementAndGet);
        pooled = PooledQueue.install(builder, GroupThreads.WRITERS, turns::incrementAndGet);
        queue = builder.build();
        queue.handleEventsWith(this::handle);
        queue.setDefaultExceptionHandler(
                new LogExceptionHandler<>("test", (_, failure) -> failures.add(failure)));
        queue.start();
    }

    @BeforeAll
    static void sizeJRaft() {
        JRaftOptions.setSystemProperties();
    }

    @AfterEach
    void stop() {
        pooled.stop();
    }

    @Test
    void handlesMoreEventsThanItHoldsOnceAndInOrder() {
        for (int i = 0; i < 20; i++) {
            assertThat(TestNode.get(nextThread()).getName()).startsWith("raft-writer-");
        }

        assertThat(handled).isEqualTo(LongStream.range(0, 20).boxed().toList());
        assertThat(turns).hasValueGreaterThanOrEqualTo(20);
    }

    @Test
    void eventsThatArriveDuringABatchFormTheNextBatch() {
        add(() -> {
            for (int i = 0; i < 3; i++) {
                add(() -> {});
            }
        });

        Background.until(() -> handled.size() >= 4);
        assertThat(batchEnds).containsExactly(0L, 3L);
    }

    @Test
    void consecutiveWritesStayOnOneThread() {
        List<Thread> threads = new CopyOnWriteArrayList<>();

        add(() -> {
            threads.add(Thread.currentThread());
            add(() -> threads.add(Thread.currentThread()));
        });

        Background.until(() -> threads.size() == 2);
        assertThat(threads.getLast()).isSameAs(threads.getFirst());
    }

    @Test
    void aFailureGoesToTheExceptionHandlerAndTheQueueContinues() {
        var failure = new IllegalStateException("on purpose");

        add(() -> {
            throw failure;
        });
        TestNode.get(nextThread());

        assertThat(failures).containsExactly(failure);
    }

    @Test
    void createsAnEventOnlyWhenItsSlotIsNeededAndAgainAfterADrop() {
        assertThat(created).hasValue(0);
        TestNode.get(nextThread());
        assertThat(queue.get(0)).isEqualTo(1);

        Background.until(() -> {
            pooled.dropEvents();
            return queue.get(0) == null;
        });
        TestNode.get(nextThread());

        assertThat(queue.get(1)).isEqualTo(2);
    }

    private void add(Runnable task) {
        queue.publishEvent((_, sequence) -> tasks.put(sequence, task));
    }

    /// Adds an event, and tells which thread has handled it.
    private CompletableFuture<Thread> nextThread() {
        return CompletableFuture.supplyAsync(Thread::currentThread, this::add);
    }

    private void handle(Object event, long sequence, boolean endsBatch) {
        if (endsBatch) {
            batchEnds.add(sequence);
        }
        handled.add(sequence);
        Objects.requireNonNull(tasks.get(sequence)).run();
    }
}
