package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import proglog.consensus.jraft.threads.GroupThreads;
import proglog.consensus.jraft.threads.Workers;

/// Runs JRaft's callbacks on [GroupThreads]. JRaft demands a `ThreadPoolExecutor`, but this one
/// starts no thread of its own. Thread-safe.
public final class CallbackPool extends ThreadPoolExecutor {

    /// For all `JRaftGroups`.
    static final CallbackPool SHARED =
            new CallbackPool(GroupThreads.BLOCKING, GroupThreads.WORKERS);

    // One thread sends a new entry of the cluster's own group to all followers.
    private static final CallbackPool OWN =
            new CallbackPool(
                    GroupThreads.unbounded("raft-callback-"),
                    new Workers("raft-sender", 1, Duration.ofMillis(100)));
    private static final Set<String> REGISTERED = ConcurrentHashMap.newKeySet();

    private final Executor callbacks; // unbounded, for JRaft loses a callback that finds no thread
    private final Executor senders;

    private CallbackPool(Executor callbacks, Executor senders) {
        super(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
        this.callbacks = callbacks;
        this.senders = senders;
    }

    /// Makes JRaft run the callbacks of `group` here.
    public static void register(String group, boolean isShared) {
        if (REGISTERED.add(group)) {
            ThreadPoolsFactory.registerThreadPool(group, isShared ? SHARED : OWN);
        }
    }

    @Override
    public void execute(Runnable task) {
        callbacks.execute(task);
    }

    // The log's own tasks send new entries to a follower, but for one that ends the log's queue.
    @Override
    public Future<?> submit(Runnable task) {
        FutureTask<?> result = new FutureTask<>(task, true);
        boolean sends = task.getClass().getNestHost() == LogManagerImpl.class;
        (sends ? senders : callbacks).execute(result);
        return result;
    }

    @Override
    public void shutdown() {
        // A group that stops calls this, and other groups go on using the pool.
    }
}
