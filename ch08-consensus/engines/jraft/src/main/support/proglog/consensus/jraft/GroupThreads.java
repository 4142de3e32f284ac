package proglog.consensus.jraft;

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

/// The thread pools that the Raft groups of a process share. Idle threads end. Thread-safe.
final class GroupThreads {

    /// For the steps of [JRaftGroups] that seldom wait: to propose, send, count responses and
    /// apply.
    static final Workers WORKERS =
            new Workers(
                    "raft-worker",
                    Runtime.getRuntime().availableProcessors(),
                    Duration.ofMillis(5));

    /// For periodic checks, which come for all groups at once and must not delay appends.
    static final Executor UPKEEP = new Workers("raft-upkeep", 1, Duration.ofMillis(25));

    /// For retention, which may sync files of hundreds of logs in a row. A watchdog's question that
    /// waited behind that would look like a stall.
    static final Executor RETENTION = new Workers("raft-retention", 2, Duration.ofMillis(25));

    /// For the appends of [JRaftGroups] to their logs. With a thread for each busy group, every
    /// small batch would wake one and have a sync of its own. The entries of a group that waits
    /// here share the next write. On a slow disk the writers count as blocked, and multiply.
    static final Workers WRITERS =
            Workers.eager(
                    "raft-writer",
                    Math.max(8, 4 * Runtime.getRuntime().availableProcessors()),
                    Duration.ofMillis(20));

    /// For whatever else waits for the disk, such as a vote. Each task gets a thread at once.
    static final Executor BLOCKING = new Callbacks("raft-io-", WORKERS);

    /// [#BLOCKING] for a group's client, which shuts its pool down when the group stops.
    static final ThreadPoolExecutor RESPONSES =
            new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>()) {
                @Override
                public void execute(Runnable task) {
                    BLOCKING.execute(task);
                }

                @Override
                public void shutdown() {
                    // Other groups go on using it.
                }
            };

    // One thread sends a new entry of the cluster's own group to all followers.
    private static final Callbacks OWN =
            new Callbacks("raft-callback-", new Workers("raft-sender", 1, Duration.ofMillis(100)));
    private static final Set<String> REGISTERED = ConcurrentHashMap.newKeySet();

    private GroupThreads() {}

    /// Makes JRaft run the callbacks of `group` here.
    static void register(String group, boolean isShared) {
        if (REGISTERED.add(group)) {
            ThreadPoolsFactory.registerThreadPool(group, isShared ? (Callbacks) BLOCKING : OWN);
        }
    }

    // A thread for each callback, for JRaft loses one that finds none.
    private static final class Callbacks extends ThreadPoolExecutor {

        private static final long IDLE_SECONDS = 10;

        private final Executor senders;

        Callbacks(String name, Executor senders) {
            super(
                    0,
                    Integer.MAX_VALUE,
                    IDLE_SECONDS,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    Thread.ofPlatform().daemon().name(name, 0).factory());
            this.senders = senders;
        }

        // The log's own tasks send new entries to a follower, but for one that ends the log's
        // queue.
        @Override
        public Future<?> submit(Runnable task) {
            FutureTask<?> result = new FutureTask<>(task, true);
            (task.getClass().getNestHost() == LogManagerImpl.class ? senders : this)
                    .execute(result);
            return result;
        }
    }
}
