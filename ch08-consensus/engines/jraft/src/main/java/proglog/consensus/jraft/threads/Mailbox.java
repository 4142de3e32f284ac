package proglog.consensus.jraft.threads;

import com.alipay.sofa.jraft.util.concurrent.SingleThreadExecutor;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Runs tasks in order, one at a time, on the threads of a pool. A task that blocks holds up only
/// this mailbox. Thread-safe.
public final class Mailbox implements SingleThreadExecutor {

    private final Executor pool;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();

    public Mailbox(Executor pool) {
        this.pool = pool;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (size.getAndIncrement() == 0) {
            pool.execute(this::run);
        }
    }

    // Tasks that arrive meanwhile wait for the next turn, behind the pool's other mailboxes.
    private void run() {
        int begun = 0;
        try {
            for (int due = size.get(); begun < due; ) {
                begun++;
                tasks.remove().run();
            }
        } finally {
            if (size.addAndGet(-begun) > 0) {
                pool.execute(this::run);
            }
        }
    }

    /// How many tasks wait or run.
    public int size() {
        return size.get();
    }

    @Override
    public boolean shutdownGracefully() {
        return true; // it has no thread
    }

    @Override
    public boolean shutdownGracefully(long timeout, TimeUnit unit) {
        return true;
    }
}
