package proglog.consensus.jraft.threads;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The thread pools that the Raft groups of a process share. Idle threads end. Thread-safe.
public final class GroupThreads {

    /// For the steps of `JRaftGroups` that seldom wait: to propose, send, count responses and
    /// apply.
    public static final Workers WORKERS =
            new Workers(
                    "raft-worker",
                    Runtime.getRuntime().availableProcessors(),
                    Duration.ofMillis(5));

    /// For periodic checks, which come for all groups at once and must not delay appends.
    public static final Executor UPKEEP = new Workers("raft-upkeep", 1, Duration.ofMillis(25));

    /// For retention, which may sync files of hundreds of logs in a row. A watchdog's question that
    /// waited behind that would look like a stall.
    public static final Executor RETENTION =
            new Workers("raft-retention", 2, Duration.ofMillis(25));

    /// For the appends of `JRaftGroups` to their logs. With a thread for each busy group, every
    /// small batch would wake one and have a sync of its own. The entries of a group that waits
    /// here share the next write. On a slow disk the writers count as blocked, and multiply.
    public static final Workers WRITERS =
            Workers.eager(
                    "raft-writer",
                    Math.max(8, 4 * Runtime.getRuntime().availableProcessors()),
                    Duration.ofMillis(20));

    /// For whatever else waits for the disk, such as a vote. Each task gets a thread at once.
    public static final Executor BLOCKING = unbounded("raft-io-");

    private GroupThreads() {}

    /// A pool that has a thread for each task at once.
    public static Executor unbounded(String name) {
        return new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                10,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                Thread.ofPlatform().daemon().name(name, 0).factory());
    }
}
