package proglog.consensus.jraft;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.ReadOnlyServiceImpl;
import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.EventProcessor;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.Sequencer;
import com.lmax.disruptor.WaitStrategy;
import com.lmax.disruptor.dsl.Disruptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;

/// Runs one of a JRaft node's queues on a pool, in place of its own thread. Thread-safe.
///
/// JRaft starts five threads for a node and has no option to share them: one for each of four
/// Disruptor queues, and a timer for reads. This class ends those threads. It becomes the queue's
/// wait strategy, which hears of each new event, and calls JRaft's own handler, in order and on one
/// thread at a time.
final class PooledQueue implements WaitStrategy {

    private static final Duration HALT_PERIOD = Duration.ofMillis(20);
    private static final Duration READS_PERIOD = Duration.ofSeconds(4);

    private final Disruptor<?> disruptor;
    private final Sequencer sequencer;
    private final SparseRing ring;
    private final Sequence handled;
    private final EventHandler<Object> handler;
    private final ExceptionHandler<Object> failures;
    private final Thread former;
    private final Workers pool;
    private final Runnable beforeTurn;
    // Above 0 while a turn is due or runs. The first turn is that of JRaft's thread.
    private final AtomicLong signals = new AtomicLong(1);
    private volatile boolean isStopped; // set once

    @SuppressWarnings("unchecked") // the handlers get only the events of their own queue
    private PooledQueue(Object owner, String name, Workers pool, Runnable beforeTurn) {
        this.disruptor = (Disruptor<?>) PrivateField.read(owner, name);
        Object processor =
                PrivateField.read(
                        only(PrivateField.read(disruptor, "consumerRepository")), "eventprocessor");
        this.sequencer = (Sequencer) PrivateField.read(disruptor.getRingBuffer(), "sequencer");
        this.handled = ((EventProcessor) processor).getSequence();
        this.handler = (EventHandler<Object>) PrivateField.read(processor, "eventHandler");
        this.failures = (ExceptionHandler<Object>) PrivateField.read(processor, "exceptionHandler");
        this.former = (Thread) only(PrivateField.read(disruptor, "executor", "threads"));
        this.ring = SparseRing.install(disruptor.getRingBuffer());
        this.pool = pool;
        this.beforeTurn = beforeTurn;
    }

    private static Object only(Object elements) {
        return ((Iterable<?>) elements).iterator().next();
    }

    /// Moves all work of `node`, which has started, to [GroupThreads]. The result stops that work,
    /// after the node's shutdown.
    static Runnable replaceThreadsOf(NodeImpl node, Quiescence quiescence) {
        FSMCaller applier = (FSMCaller) PrivateField.read(node, "fsmCaller");
        var reads = (ReadOnlyServiceImpl) PrivateField.read(node, "readOnlyService");
        PrivateField applying =
                PrivateField.of(applier, "fsmThread"); // only it may take a snapshot at once
        List<PooledQueue> queues =
                List.of(
                        new PooledQueue(node, "applyDisruptor", GroupThreads.WORKERS, () -> {}),
                        new PooledQueue(
                                PrivateField.read(node, "logManager"),
                                "disruptor",
                                GroupThreads.WRITERS,
                                () -> {}),
                        new PooledQueue(
                                applier,
                                "disruptor",
                                GroupThreads.WORKERS,
                                () -> applying.set(Thread.currentThread())),
                        new PooledQueue(
                                reads, "readIndexDisruptor", GroupThreads.WORKERS, () -> {}));
        queues.forEach(PooledQueue::start);
        ((ExecutorService) PrivateField.read(reads, "scheduledExecutorService")).shutdown();
        // It completes the reads that an installed snapshot has overtaken.
        Runnable stopTimer =
                quiescence.whileAwake(() ->
                        SharedTimer.every(
                                READS_PERIOD,
                                GroupThreads.UPKEEP,
                                () -> reads.onApplied(applier.getLastAppliedIndex())));
        Runnable stopDropping =
                quiescence.onQuiescence(
                        () -> queues.forEach(queue -> queue.ring.drop(queue.handled)));
        return () -> {
            stopTimer.run();
            stopDropping.run();
            queues.forEach(queue -> queue.isStopped = true);
        };
    }

    private void start() {
        PrivateField.of(sequencer, "waitStrategy").set(this);
        GroupThreads.BLOCKING.execute(this::takeOver);
    }

    // JRaft's thread first finishes its events. It misses a halt that comes before it runs.
    private void takeOver() {
        try {
            do {
                disruptor.halt();
            } while (!former.join(HALT_PERIOD) && !isStopped);
            pool.execute(this::takeTurn);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            GroupThreads.BLOCKING.execute(this::takeOver);
        }
    }

    @Override
    public void signalAllWhenBlocking() {
        if (signals.getAndIncrement() == 0) {
            pool.execute(this::takeTurn);
        }
    }

    // Workers go on to other groups after each batch.
    private void takeTurn() {
        while (!isStopped) {
            long seen = signals.get();
            handleBatch();
            if (signals.addAndGet(-seen) == 0) {
                return;
            }
            if (!pool.mayGoOn()) {
                pool.execute(this::takeTurn);
                return;
            }
        }
    }

    private void handleBatch() {
        beforeTurn.run();
        long first = handled.get() + 1;
        long last = sequencer.getHighestPublishedSequence(first, sequencer.getCursor());
        for (long next = first; next <= last; next++) {
            Object event = disruptor.get(next);
            try {
                handler.onEvent(event, next, next == last);
            } catch (Throwable failure) {
                failures.handleEventException(failure, next, event);
            }
        }
        handled.set(last);
    }

    @Override
    public long waitFor(long wanted, Sequence cursor, Sequence dependent, SequenceBarrier barrier) {
        throw new UnsupportedOperationException("no thread waits for this queue");
    }
}
