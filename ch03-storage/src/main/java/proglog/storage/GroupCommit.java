package proglog.storage;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;

/// Lets threads that append at the same time share one write and one sync. Thread-safe.
///
/// The first thread becomes the leader: it writes its own batch and all other batches in the queue
/// as one group. Batches that arrive meanwhile form the next group. After a few groups the leader
/// returns, and a waiting thread takes over. There is no timer: a single thread never waits for
/// others, and the more threads append, the larger the groups are.
final class GroupCommit {

    /// Writes a group and lets each append in it succeed or fail. Called by one thread at a time.
    @FunctionalInterface
    interface Writer {
        void write(List<Append> group);
    }

    /// How many groups a leader writes at most. Its own batch is in the first group.
    private static final int MAX_GROUPS = 4;

    private final Writer writer;
    private final ReentrantLock writing = new ReentrantLock(); // held while the files change
    private final ReentrantLock queueing = new ReentrantLock();
    private final Deque<Append> queue = new ArrayDeque<>(); // guarded by queueing
    private boolean hasLeader; // guarded by queueing

    GroupCommit(Writer writer) {
        this.writer = writer;
    }

    /// Appends a batch, together with other waiting batches, and returns its offsets.
    ///
    /// An expired deadline or an interrupt withdraws the batch from the queue. Once a leader has
    /// taken the batch, this method returns only when the write has ended.
    OffsetRange append(Append mine, Deadline deadline) {
        requireStillWanted(Thread.currentThread().isInterrupted(), deadline);
        enqueue(mine);
        boolean interrupted = false;
        try {
            while (!mine.isFinished()) {
                if (mine.state() == Append.State.LEADING) {
                    lead();
                    continue;
                }
                interrupted |= Thread.interrupted();
                if ((interrupted || deadline.hasPassed()) && withdraw(mine)) {
                    requireStillWanted(interrupted, deadline);
                }
                park(mine, deadline);
            }
            return mine.outcome();
        } finally {
            mine.wakeNext();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Waits until the state may have changed.
    ///
    /// The state is read again because the thread is woken only once, and that wake-up may have
    /// arrived while the thread waited for the lock to withdraw its batch.
    private void park(Append mine, Deadline deadline) {
        switch (mine.state()) {
            case QUEUED -> LockSupport.parkNanos(this, deadline.remainingNanos());
            case TAKEN, DONE -> {
                if (!mine.isFinished()) {
                    LockSupport.park(this);
                }
            }
            case LEADING -> {}
        }
    }

    private static void requireStillWanted(boolean interrupted, Deadline deadline) {
        if (interrupted) {
            throw new LogUnavailableException("interrupted before the append began");
        }
        if (deadline.hasPassed()) {
            throw new LogUnavailableException("the deadline passed before the append began");
        }
    }

    /// Runs `task` while no group is being written.
    void exclusively(Runnable task) {
        writing.lock();
        try {
            task.run();
        } finally {
            writing.unlock();
        }
    }

    private void enqueue(Append append) {
        queueing.lock();
        try {
            queue.add(append);
            if (!hasLeader) {
                hasLeader = true;
                append.lead();
            }
        } finally {
            queueing.unlock();
        }
    }

    private boolean withdraw(Append append) {
        queueing.lock();
        try {
            return append.state() == Append.State.QUEUED && queue.remove(append);
        } finally {
            queueing.unlock();
        }
    }

    /// Writes the queue as one group, then the next groups. That is faster than waking another
    /// thread for each group.
    private void lead() {
        try {
            int groups = 0;
            do {
                writeGroup();
                groups++;
            } while (groups < MAX_GROUPS && hasQueued());
        } finally {
            appointNextLeader();
        }
    }

    private void writeGroup() {
        Group group = Group.NONE;
        writing.lock();
        try {
            group = takeAll();
            writer.write(group.members());
        } catch (RuntimeException e) {
            fail(group, e); // the leader is in it, and gets the failure as its result
        } catch (Error e) {
            fail(group, e);
            throw e;
        } finally {
            writing.unlock();
            group.finish();
        }
    }

    private Group takeAll() {
        queueing.lock();
        try {
            Group group = new Group(List.copyOf(queue));
            queue.clear();
            group.take();
            return group;
        } finally {
            queueing.unlock();
        }
    }

    private boolean hasQueued() {
        queueing.lock();
        try {
            return !queue.isEmpty();
        } finally {
            queueing.unlock();
        }
    }

    private void appointNextLeader() {
        queueing.lock();
        try {
            hasLeader = !queue.isEmpty();
            if (hasLeader) {
                queue.getFirst().lead();
                queue.getFirst().wake();
            }
        } finally {
            queueing.unlock();
        }
    }

    private static void fail(Group group, Throwable cause) {
        for (Append append : group.members()) {
            if (append.state() != Append.State.DONE) {
                append.fail(
                        new OutcomeUnknownException(
                                "an unexpected failure interrupted the append", cause));
            }
        }
    }
}
