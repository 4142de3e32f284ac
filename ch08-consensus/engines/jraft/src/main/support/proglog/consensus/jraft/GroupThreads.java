package proglog.consensus.jraft;

import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// The threads for the callbacks of a Raft group. One of them sends a new entry to all followers
/// that wait for it, where JRaft would wake a thread for each. For many threads.
///
/// No follower can hold that thread up, because sending never waits for the network. A follower
/// that lags waits for no new entry: it gets its next ones from the thread that takes its answer.
/// But after a damaged entry JRaft may keep a follower's lock for good, so the senders get help
/// when they stand still.
final class GroupThreads extends ThreadPoolExecutor {

    private static final Set<String> REGISTERED = ConcurrentHashMap.newKeySet();
    private static final long IDLE_SECONDS = 60;
    private static final GroupThreads SHARED = new GroupThreads(2);
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS, Runnable::run);

    private final int senders;
    private final ThreadPoolExecutor sender;
    private final AtomicBoolean isWatching = new AtomicBoolean();

    GroupThreads(int senders) {
        // A thread for each possible callback, for JRaft loses one that finds none.
        super(
                0,
                JRaftOptions.QUEUE,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                named("raft-callback-"));
        this.senders = senders;
        BlockingQueue<Runnable> followers = new LinkedBlockingQueue<>(); // each is in it once
        sender =
                new ThreadPoolExecutor(
                        senders,
                        Integer.MAX_VALUE,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        followers,
                        named("raft-sender-"));
        sender.allowCoreThreadTimeOut(true);
    }

    /// Makes JRaft use such threads for `group`. JRaft keeps them for good; idle ones end.
    static void register(String group, boolean isShared) {
        if (REGISTERED.add(group)) {
            ThreadPoolsFactory.registerThreadPool(group, isShared ? SHARED : new GroupThreads(1));
        }
    }

    private static ThreadFactory named(String prefix) {
        return Thread.ofPlatform().daemon().name(prefix, 0).factory();
    }

    // The log's own tasks wake a follower's replicator, but for one that ends the log's thread.
    @Override
    public Future<?> submit(Runnable task) {
        return task.getClass().getNestHost() == LogManagerImpl.class
                ? send(task)
                : super.submit(task);
    }

    Future<?> send(Runnable task) {
        Future<?> sent = sender.submit(task);
        watch();
        return sent;
    }

    private void watch() {
        if (!isWatching.get() && isWatching.compareAndSet(false, true)) {
            long before = sender.getCompletedTaskCount();
            LATER.execute(() -> look(before));
        }
    }

    private void look(long completedBefore) {
        if (!sender.getQueue().isEmpty() && sender.getCompletedTaskCount() == completedBefore) {
            sender.setCorePoolSize(sender.getPoolSize() + 1);
        } else if (sender.getActiveCount() == 0) {
            sender.setCorePoolSize(senders);
        }
        isWatching.set(false);
        if (!sender.getQueue().isEmpty()) {
            watch();
        }
    }
}
