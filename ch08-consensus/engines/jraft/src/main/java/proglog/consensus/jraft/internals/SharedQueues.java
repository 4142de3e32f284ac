package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.core.FSMCallerImpl;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.ReadOnlyServiceImpl;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.alipay.sofa.jraft.util.DisruptorBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import proglog.consensus.jraft.threads.GroupThreads;
import proglog.consensus.jraft.threads.Quiescence;
import proglog.consensus.jraft.threads.SharedTimer;

/// Gives the work of a JRaft node's five threads to [GroupThreads], so that they never start. One
/// thread is for each of four queues, and one is a timer for reads. Thread-safe.
final class SharedQueues implements AutoCloseable {

    private static final Duration READS_PERIOD = Duration.ofSeconds(4);

    private final NodeImpl node;
    private final Quiescence quiescence;
    private final List<Runnable> stops = new CopyOnWriteArrayList<>();

    SharedQueues(NodeImpl node, Quiescence quiescence) {
        this.node = node;
        this.quiescence = quiescence;
    }

    /// Takes over the queue that the node is about to build: see [QueueHook].
    void adopt(DisruptorBuilder<?> builder) {
        Class<?> owner = builder.getEventFactory().getClass().getEnclosingClass();
        PooledQueue queue =
                PooledQueue.install(
                        builder,
                        owner == LogManagerImpl.class ? GroupThreads.WRITERS : GroupThreads.WORKERS,
                        owner == FSMCallerImpl.class ? this::becomeApplier : () -> {});
        stops.add(quiescence.onQuiescence(queue::dropEvents));
        stops.add(queue::stop);
        if (owner == ReadOnlyServiceImpl.class) {
            replaceTimer();
        }
    }

    private FSMCaller applier() {
        return (FSMCaller) PrivateMember.FSM_CALLER.get(node);
    }

    // Only the thread that applies may take a snapshot at once.
    private void becomeApplier() {
        PrivateMember.APPLY_THREAD.set(applier(), Thread.currentThread());
    }

    // It completes the reads that an installed snapshot has overtaken. JRaft's timer has no task
    // yet, and an executor whose factory returns no thread never runs one.
    private void replaceTimer() {
        var reads = (ReadOnlyServiceImpl) PrivateMember.READ_SERVICE.get(node);
        PrivateMember.READ_TIMER.set(reads, new ScheduledThreadPoolExecutor(1, _ -> null));
        stops.add(
                quiescence.whileAwake(() ->
                        SharedTimer.every(
                                READS_PERIOD,
                                GroupThreads.UPKEEP,
                                () -> reads.onApplied(applier().getLastAppliedIndex()))));
    }

    /// Stops all that work; after the node's shutdown.
    @Override
    public void close() {
        stops.forEach(Runnable::run);
    }
}
