package proglog.consensus.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.error.RaftError;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.background.BackgroundFailures;
import proglog.consensus.jraft.internals.HeldEntries;
import proglog.consensus.jraft.internals.ReleasedEntries;
import proglog.consensus.jraft.log.RaftLog;
import proglog.storage.SegmentInfo;

/// Makes JRaft take snapshots and release the entries before them, and retries what fails.
/// Thread-safe.
///
/// A follower that needs a released entry has to start again with a snapshot, and under load it
/// would never catch up. So both wait for a follower that catches up, as `FollowerProgress` defines
/// it, unless the disk is full. Compaction waits with them, for it needs a snapshot.
final class SnapshotScheduler implements StateSnapshots.Schedule {

    private static final Logger logger = LoggerFactory.getLogger(SnapshotScheduler.class);
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long MAX_PAUSE_MILLIS = 5_000;
    private static final long POLL_MILLIS = 100;

    private final JRaftNode raft;
    private final NodeImpl node;
    private final RaftLog log;
    private final ReservedSpace room;
    private final AtomicBoolean isDue = new AtomicBoolean();
    private final AtomicBoolean isFailing = new AtomicBoolean(); // and that was logged
    private volatile boolean isCompacted; // set once, when the owner first wants to clean
    private long checked; // the backlog that `applied` has seen last; by the thread that applies

    SnapshotScheduler(JRaftNode raft, ReservedSpace room) {
        this.raft = raft;
        this.node = raft.node();
        this.log = raft.log();
        this.room = room;
    }

    /// Also holds back the entries that other snapshots would release. The node has started.
    void start() {
        HeldEntries.install(node, raft::isOver, this::isNeededByFollower);
    }

    /// As [#soon], for a log that cannot be compacted without the snapshot.
    void soonForCompaction(long last) {
        isCompacted = true;
        soon(last);
    }

    @Override
    public void soon(long last) {
        if (isDue.compareAndSet(false, true)) {
            Thread.ofVirtual().name("raft-snapshot").start(() -> take(last, FIRST_PAUSE_MILLIS));
        }
    }

    // Each snapshot releases the log before the previous one, which reaches up to `last`. To send
    // the entry after it, JRaft needs the term of `last`, too.
    private void take(long last, long pauseMillis) {
        if (raft.isOver()) {
            isDue.set(false);
        } else if (isTooEarly() || isNeededByFollower(last + 1)) {
            later(POLL_MILLIS, () -> take(last, pauseMillis));
        } else {
            room.freeForSnapshot();
            node.snapshot(status -> {
                if (status.isOk()) {
                    if (isFailing.getAndSet(false)) {
                        logger.info("snapshots succeed again");
                    }
                    isDue.set(false);
                    return;
                }
                if (!isBusy(status) && !isFailing.getAndSet(true)) {
                    logger.warn("the snapshot failed, retrying: {}", status.getErrorMsg());
                }
                if (!isBusy(status) && next(pauseMillis) == pauseMillis) { // retries do not help
                    BackgroundFailures.report(
                            "raft-snapshot", new IOException(status.getErrorMsg()));
                }
                later(pauseMillis, () -> take(last, next(pauseMillis)));
            });
        }
    }

    // A snapshot of an entry that a full disk lacks would fail, and one before the backlog's end
    // would use up the spare room.
    private boolean isTooEarly() {
        try {
            return (log.retry().obstacle().isPresent()
                            && node.getLastAppliedLogIndex() >= log.nextIndex())
                    || (room.isNeeded()
                            && node.getLastAppliedLogIndex() < log.retention().backlog().index());
        } catch (IllegalStateException _) { // the node is starting, or has stopped
            return true;
        }
    }

    private boolean isNeededByFollower(long index) {
        return node.getNodeState().compareTo(State.STATE_TRANSFERRING) <= 0 // it leads
                && !room.isNeeded()
                && raft.calls()
                        .filter(calls -> calls.isAnyCatchingUp(index, this::cost))
                        .isPresent();
    }

    // About how much disk it takes to keep the entries from `index` on: none if they stay anyway.
    private long cost(long index) {
        if (!isCompacted && !log.retention().isLimited()) {
            return 0;
        }
        double bytes = 0;
        for (SegmentInfo segment : log.files().segments()) {
            long count = segment.offsets().next() - segment.offsets().first();
            long kept = Math.clamp(segment.offsets().next() - index, 0, count);
            bytes += (double) segment.bytes() * kept / Math.max(1, count);
        }
        return (long) bytes;
    }

    // A follower applies entries from memory, also those that its full disk will not take. After
    // one of them, no snapshot is possible. So the snapshot that frees the disk cannot queue up.
    @Override
    public void applied(Iterator entry, long last) {
        long wanted = log.retention().backlog().index();
        if (wanted <= last || wanted == checked || entry.getIndex() < wanted) {
            return;
        }
        checked = wanted;
        if (room.isNeeded() && isStoredSoon(entry)) {
            room.freeForSnapshot();
            Closure ignored = _ -> {}; // Expiry goes on from here, or asks for another snapshot
            entry.commitAndSnapshotSync(ignored);
        }
    }

    private boolean isStoredSoon(Iterator entry) {
        try {
            log.awaitStored(entry.getIndex(), Deadline.after(Duration.ofSeconds(1)));
            return true;
        } catch (LogUnavailableException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Takes the next step to release the entries below `wanted`. The last snapshot reaches up to
    /// `last`.
    void release(ReleasedEntries released, long wanted, long last) {
        Runnable delete = () -> log.expireBefore(released.end());
        if (released.end() <= Math.min(wanted, last) && !isNeededByFollower(last)) {
            released.extendToSnapshot(delete);
        } else if (last < wanted && wanted < log.nextIndex()) {
            soon(last);
        }
        delete.run();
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
        askOnceApplied(result, log.committed().appliedIndex());
        return result;
    }

    // JRaft counts an entry as applied only after the entry's whole batch. Until then it may find
    // nothing new, and report success without a snapshot.
    private void askOnceApplied(CompletableFuture<Void> result, long index) {
        if (raft.node().appliedIndex() >= index || raft.isOver()) {
            ask(result, Deadline.after(PATIENCE), FIRST_PAUSE_MILLIS);
        } else if (!result.isDone()) {
            later(FIRST_PAUSE_MILLIS, () -> askOnceApplied(result, index));
        }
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
