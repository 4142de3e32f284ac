package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.util.DisruptorBuilder;
import com.lmax.disruptor.EventFactory;
import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.EventProcessor;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.WaitStrategy;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import proglog.consensus.jraft.threads.Workers;

/// Runs one of a JRaft node's queues on a pool, in place of its own thread. Thread-safe.
///
/// It is the queue's wait strategy, which hears of each new event. It calls JRaft's own handler, in
/// order and on one thread at a time.
final class PooledQueue implements WaitStrategy {

    private final EventFactory<?> events;
    private final Workers pool;
    private final Runnable beforeTurn;
    private final AtomicLong signals = new AtomicLong(); // above 0 while a turn is due or runs
    private volatile Optional<Parts> parts = Optional.empty(); // set once, before the first event
    private volatile boolean isStopped; // set once

    // What the queue's own thread would work with.
    private record Parts(
            RingBuffer<?> events,
            SparseRing ring,
            Sequence handled,
            EventHandler<Object> handler,
            ExceptionHandler<Object> failures) {}

    private PooledQueue(EventFactory<?> events, Workers pool, Runnable beforeTurn) {
        this.events = events;
        this.pool = pool;
        this.beforeTurn = beforeTurn;
    }

    /// Changes `builder`, so that its queue starts no thread and creates each event when needed.
    @SuppressWarnings("NullAway") // SparseRing fills each slot before it is used
    static PooledQueue install(DisruptorBuilder<?> builder, Workers pool, Runnable beforeTurn) {
        PooledQueue queue = new PooledQueue(builder.getEventFactory(), pool, beforeTurn);
        builder.setWaitStrategy(queue).setThreadFactory(queue::standIn).setEventFactory(() -> null);
        return queue;
    }

    @SuppressWarnings("unchecked") // the handlers get only the events of their own queue
    private Thread standIn(Runnable processor) {
        var ring = (RingBuffer<?>) PrivateMember.EVENT_RING.get(processor);
        parts =
                Optional.of(
                        new Parts(
                                ring,
                                SparseRing.install(ring, events::newInstance),
                                ((EventProcessor) processor).getSequence(),
                                (EventHandler<Object>) PrivateMember.EVENT_HANDLER.get(processor),
                                (ExceptionHandler<Object>)
                                        PrivateMember.EXCEPTION_HANDLER.get(processor)));
        return new Thread("raft-unstarted") {
            @Override
            public void start() {}
        };
    }

    /// Frees the memory of the events, unless one waits.
    void dropEvents() {
        parts.ifPresent(queue -> queue.ring().drop(queue.handled()));
    }

    /// No further turn begins.
    void stop() {
        isStopped = true;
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
            handleBatch(parts.orElseThrow());
            if (signals.addAndGet(-seen) == 0) {
                return;
            }
            if (!pool.mayGoOn()) {
                pool.execute(this::takeTurn);
                return;
            }
        }
    }

    private void handleBatch(Parts queue) {
        beforeTurn.run();
        long first = queue.handled().get() + 1;
        long last = queue.ring().getHighestPublishedSequence(first, queue.ring().getCursor());
        for (long next = first; next <= last; next++) {
            Object event = queue.events().get(next);
            try {
                queue.handler().onEvent(event, next, next == last);
            } catch (Throwable failure) {
                queue.failures().handleEventException(failure, next, event);
            }
        }
        queue.handled().set(last);
    }

    @Override
    public long waitFor(long wanted, Sequence cursor, Sequence dependent, SequenceBarrier barrier) {
        throw new UnsupportedOperationException("no thread waits for this queue");
    }
}
