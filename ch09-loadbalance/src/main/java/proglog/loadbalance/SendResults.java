package proglog.loadbalance;

import java.time.Duration;
import java.util.TreeSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import proglog.Deadline;
import proglog.loadbalance.CallbackRunner.Job;

/// Gives the results of batches to the caller of a [Producer], and lets threads wait for that.
/// Thread-safe.
final class SendResults {

    /// How long a thread waits for callbacks that hang: they may be waiting for that very thread.
    private static final Duration CALLBACK_PATIENCE = Duration.ofSeconds(5);

    /// The listener of a client that has none.
    static final ClientListener NO_LISTENER = new ClientListener() {};

    private final ClientListener listener;
    private final boolean isHeard;
    private final CallbackRunner callbacks = new CallbackRunner();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition delivered = lock.newCondition();
    private final TreeSet<Long> open = new TreeSet<>(); // numbers of batches; guarded by lock

    @SuppressWarnings("ReferenceEquality") // NO_LISTENER is known by its identity
    SendResults(ClientListener listener) {
        this.listener = new FailSafeClientListener(listener);
        this.isHeard = listener != NO_LISTENER;
    }

    /// There is a new batch with this `number`.
    void expect(long number) {
        lock.lock();
        try {
            open.add(number);
        } finally {
            lock.unlock();
        }
    }

    /// The log has `batch` from `firstOffset` on. `release` runs before its callbacks.
    void stored(ProducerBatch batch, long firstOffset, Duration age, Runnable release) {
        deliver(
                batch,
                release,
                batch.completion(firstOffset),
                () -> listener.appended(batch.count(), age));
    }

    /// `batch` is given up for `reason`. `release` runs before its callbacks.
    void failed(ProducerBatch batch, RuntimeException reason, Runnable release) {
        RuntimeException failure = batch.failure(reason);
        deliver(
                batch,
                release,
                batch.completion(failure),
                () -> listener.failed(batch.count(), failure));
    }

    private void deliver(ProducerBatch batch, Runnable release, Job completion, Runnable tell) {
        if (!isHeard && !batch.hasCallbacks()) { // no code of the caller runs: spare a wake-up
            release.run();
            IntStream.range(0, completion.steps()).forEach(completion.step());
            delivered(batch.number());
            return;
        }
        callbacks.add(
                Job.once(release),
                completion,
                Job.once(tell),
                new Job(1, step -> delivered(batch.number())));
    }

    private void delivered(long number) {
        lock.lock();
        try {
            open.remove(number);
            delivered.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Whether every batch has its result.
    boolean isComplete() {
        lock.lock();
        try {
            return open.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /// Waits until the batches that there are now have their results. A thread that is not in a
    /// callback itself also waits for their callbacks.
    void await() throws InterruptedException {
        CallbackRunner.beforeWaiting();
        lock.lock();
        try {
            long last = open.isEmpty() ? 0 : open.last();
            while (!open.isEmpty() && open.first() <= last) {
                delivered.await();
            }
        } finally {
            lock.unlock();
        }
        if (!CallbackRunner.isInCallback()) {
            callbacks.awaitOvertaken(Deadline.after(CALLBACK_PATIENCE));
        }
    }
}
