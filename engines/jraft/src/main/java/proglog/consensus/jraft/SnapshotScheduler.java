package proglog.consensus.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.error.RaftError;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.LogUnavailableException;

/// Makes JRaft take snapshots, and retries those that fail. For many threads.
final class SnapshotScheduler {

    private static final Logger logger = LoggerFactory.getLogger(SnapshotScheduler.class);
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long MAX_PAUSE_MILLIS = 5_000;

    private final JRaftNode raft;
    private final NodeImpl node;
    private final AtomicBoolean isDue = new AtomicBoolean();
    private final AtomicBoolean isFailing = new AtomicBoolean(); // and that was logged

    SnapshotScheduler(JRaftNode raft) {
        this.raft = raft;
        this.node = raft.node();
    }

    /// Schedules a snapshot, and returns at once. The previous one reaches up to `last`.
    void soon(long last) {
        if (isDue.compareAndSet(false, true)) {
            Thread.ofVirtual().name("raft-snapshot").start(() -> take(last, FIRST_PAUSE_MILLIS));
        }
    }

    // Each snapshot releases the log before the previous one. A follower that still needs that part
    // would have to start again with the new snapshot, and under load it would never catch up.
    private void take(long last, long pauseMillis) {
        if (raft.isOver()) {
            isDue.set(false);
        } else if (raft.calls().filter(calls -> calls.isAnyBehind(last)).isPresent()) {
            later(pauseMillis, () -> take(last, next(pauseMillis)));
        } else {
            node.snapshot(status -> {
                if (status.isOk()) {
                    if (isFailing.getAndSet(false)) {
                        logger.info("snapshots succeed again");
                    }
                    isDue.set(false);
                    return;
                }
                if (!isBusy(status) && !isFailing.getAndSet(true)) {
                    logger.warn("the snapshot failed, trying again: {}", status.getErrorMsg());
                }
                later(pauseMillis, () -> take(last, next(pauseMillis)));
            });
        }
    }

    private static long next(long pauseMillis) {
        return Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
    }

    private static void later(long millis, Runnable attempt) {
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(attempt);
    }

    private static boolean isBusy(Status status) {
        return status.getRaftError() == RaftError.EBUSY;
    }

    /// Takes a snapshot, after one that is in progress. Fails if it has not succeeded within
    /// seconds.
    CompletableFuture<Void> now() {
        CompletableFuture<Void> result =
                raft.pending()
                        .future(
                                TIMEOUT_NANOS,
                                () -> new LogUnavailableException("no snapshot within minutes"));
        ask(result, Deadline.after(PATIENCE), FIRST_PAUSE_MILLIS);
        return result;
    }

    private void ask(CompletableFuture<Void> result, Deadline deadline, long pauseMillis) {
        node.snapshot(status -> {
            boolean isWorthwhile = isBusy(status) || !deadline.hasPassed();
            if (status.isOk()) {
                result.complete(null);
            } else if (isWorthwhile && !result.isDone() && !raft.isOver()) {
                later(pauseMillis, () -> ask(result, deadline, next(pauseMillis)));
            } else {
                result.completeExceptionally(raft.errors().ofSnapshot(status));
            }
        });
    }
}
