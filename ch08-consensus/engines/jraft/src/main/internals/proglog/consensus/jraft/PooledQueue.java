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
    private PooledQueue(Object queue, PrivateMember event, Workers pool, Runnable beforeTurn) {
        this.disruptor = (Disruptor<?>) queue;
        Object consumer = only(PrivateMember.QUEUE_CONSUMERS.get(disruptor));
        Object processor = PrivateMember.EVENT_PROCESSOR.get(consumer);
        Object executor = PrivateMember.QUEUE_EXECUTOR.get(disruptor);
        this.sequencer = (Sequencer) PrivateMember.RING_SEQUENCER.get(disruptor.getRingBuffer());
        this.handled = ((EventProcessor) processor).getSequence();
        this.handler = (EventHandler<Object>) PrivateMember.EVENT_HANDLER.get(processor);
        this.failures = (ExceptionHandler<Object>) PrivateMember.EXCEPTION_HANDLER.get(processor);
        this.former = (Thread) only(PrivateMember.EXECUTOR_THREADS.get(executor));
        this.ring = SparseRing.install(disruptor.getRingBuffer(), event::create);
        this.pool = pool;
        this.beforeTurn = beforeTurn;
    }

    private static Object only(Object elements) {
        return ((Iterable<?>) elements).iterator().next();
    }

    /// Moves all work of `node`, which has started, to [GroupThreads]. The result stops that work,
    /// after the node's shutdown.
    static Runnable replaceThreadsOf(NodeImpl node, Quiescence quiescence) {
        FSMCaller applier = (FSMCaller) PrivateMember.FSM_CALLER.get(node);
        var reads = (ReadOnlyServiceImpl) PrivateMember.READ_SERVICE.get(node);
        Object log = PrivateMember.LOG_MANAGER.get(node);
        // Only the thread that applies may take a snapshot at once.
        Runnable becomeApplier =
                () -> PrivateMember.APPLY_THREAD.set(applier, Thread.currentThread());
        List<PooledQueue> queues =
                List.of(
                        new PooledQueue(
                                PrivateMember.PROPOSAL_QUEUE.get(node),
                                PrivateMember.PROPOSAL_EVENT,
                                GroupThreads.WORKERS,
                                () -> {}),
                        new PooledQueue(
                                PrivateMember.WRITE_QUEUE.get(log),
                                PrivateMember.WRITE_EVENT,
                                GroupThreads.WRITERS,
                                () -> {}),
                        new PooledQueue(
                                PrivateMember.APPLY_QUEUE.get(applier),
                                PrivateMember.APPLY_EVENT,
                                GroupThreads.WORKERS,
                                becomeApplier),
                        new PooledQueue(
                                PrivateMember.READ_QUEUE.get(reads),
                                PrivateMember.READ_EVENT,
                                GroupThreads.WORKERS,
                                () -> {}));
        queues.forEach(PooledQueue::start);
        ((ExecutorService) PrivateMember.READ_TIMER.get(reads)).shutdown();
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
        PrivateMember.WAIT_STRATEGY.set(sequencer, this);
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
