package proglog.loadbalance;

import io.grpc.Channel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import proglog.Deadline;
import proglog.LogUnavailableException;

/// The bounded buffer of a [Producer]: callers put values in, the sender thread takes batches out,
/// and connections report what became of them. For many threads.
final class SendBuffer {

    private final SeenOffsets seen;
    private final ClientListener listener;
    private final long maxBytes;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition(); // the sender thread waits for it
    private final Condition progress = lock.newCondition(); // callers wait for it
    private final Set<Thread> inCallbacks = ConcurrentHashMap.newKeySet();
    private final BatchQueue queue; // guarded by lock, as all below
    private final SenderLogic logic;
    private final TreeSet<Long> unfinished = new TreeSet<>(); // batches whose futures are not done
    private long bufferedBytes;
    private boolean isClosed;

    /// @param producerIds gives an id by which the cluster is to know the producer
    /// @param channel leads to the log
    /// @param seen gets what was appended, and `listener` what became of each batch
    SendBuffer(
            ProducerConfig config,
            LongSupplier producerIds,
            Channel channel,
            SeenOffsets seen,
            ClientListener listener) {
        this.seen = seen;
        this.listener = listener;
        this.maxBytes = config.bufferBytes();
        this.queue = new BatchQueue(config, producerIds);
        this.logic =
                new SenderLogic(
                        config,
                        queue,
                        () -> new ProduceConnection(channel, this),
                        System.nanoTime());
    }

    /// Takes `send` as soon as there is room for it; fails it when the buffer is closed. Throws a
    /// [LogUnavailableException] if there is no room before `deadline`.
    void add(PendingSend<?> send, Deadline deadline) {
        if (!hasTaken(send, send.bytes(), deadline)) {
            send.fail(new LogUnavailableException("the producer is closed"));
        }
    }

    private boolean hasTaken(PendingSend<?> send, long bytes, Deadline deadline) {
        lock.lock();
        try {
            awaitWhile(
                    () -> !isClosed && bufferedBytes > 0 && bufferedBytes + bytes > maxBytes,
                    deadline);
            if (isClosed) {
                return false;
            }
            long before = queue.lastNumber();
            queue.add(send, System.nanoTime());
            bufferedBytes += bytes;
            boolean isNewBatch = queue.lastNumber() != before;
            if (isNewBatch) {
                unfinished.add(queue.lastNumber());
            }
            if (isNewBatch || logic.canSend()) {
                work.signal();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /// See [Producer#withdraw].
    boolean withdraw(CompletableFuture<?> result) {
        List<ProducerBatch> withdrawn = change(() -> queue.withdraw(result));
        fail(withdrawn, new LogUnavailableException("no server took it in time"));
        return !withdrawn.isEmpty();
    }

    /// Waits until every earlier send has its result.
    void flush() {
        lock.lock();
        try {
            long last = queue.lastNumber();
            awaitWhile(() -> !unfinished.isEmpty() && unfinished.first() <= last, Deadline.never());
        } finally {
            lock.unlock();
        }
    }

    private void awaitWhile(BooleanSupplier isTooEarly, Deadline deadline) {
        try {
            while (isTooEarly.getAsBoolean()) {
                if (progress.awaitNanos(deadline.remainingNanos()) <= 0) {
                    throw new LogUnavailableException("no room in the buffer before the deadline");
                }
            }
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted while waiting for the log", interrupt);
        }
    }

    /// Takes no more sends. The sender thread stops when every batch has its result.
    void close() {
        change(() -> isClosed = true);
    }

    /// Waits until every send has its result; not in a callback, which would wait for itself.
    void awaitResults() throws InterruptedException {
        if (inCallbacks.contains(Thread.currentThread())) {
            return;
        }
        lock.lockInterruptibly();
        try {
            while (!unfinished.isEmpty()) {
                progress.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Waits for the next step of the sender thread.
    SenderLogic.Step next() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (true) {
                long now = System.nanoTime();
                Optional<SenderLogic.Step> step = logic.next(now, isClosed);
                if (step.isPresent()) {
                    return step.get();
                }
                var unused = work.awaitNanos(logic.maxWaitNanos(now));
            }
        } finally {
            lock.unlock();
        }
    }

    /// A connection takes more batches.
    void ready() {
        lock.lock();
        try {
            work.signal();
        } finally {
            lock.unlock();
        }
    }

    /// The server has answered on `connection`: the oldest batch there is in the log.
    void answered(ProduceConnection connection, long firstOffset) {
        change(() -> logic.answered(connection, System.nanoTime()))
                .ifPresent(batch -> {
                    seen.add(firstOffset + batch.count());
                    finish(
                            batch,
                            () -> {
                                batch.complete(firstOffset);
                                listener.appended(batch.count(), batch.age(System.nanoTime()));
                            });
                });
    }

    void ended(ProduceConnection connection, RuntimeException failure) {
        fail(change(() -> logic.ended(connection, failure, System.nanoTime())), failure);
    }

    /// Fails all that is left. For the sender thread, when it stops.
    void abort(RuntimeException failure) {
        close();
        change(logic::disconnect)
                .ifPresent(open -> open.stream().abandon("the producer is closed"));
        fail(change(queue::giveUp), failure);
    }

    /// Fails the sends of `batches`, which are not in the buffer any more.
    void fail(List<ProducerBatch> batches, RuntimeException failure) {
        for (ProducerBatch batch : batches) {
            finish(batch, () -> listener.failed(batch.count(), batch.fail(failure)));
        }
    }

    private void finish(ProducerBatch batch, Runnable completion) {
        change(() -> bufferedBytes -= batch.bytes()); // first, because a callback may send more
        inCallbacks.add(Thread.currentThread());
        try {
            completion.run();
        } finally {
            inCallbacks.remove(Thread.currentThread());
            change(() -> unfinished.remove(batch.number()));
        }
    }

    private <T> T change(Supplier<T> action) {
        lock.lock();
        try {
            T result = action.get();
            if (isClosed || !queue.isEmpty()) { // else the sender thread has nothing to do
                work.signal();
            }
            progress.signalAll();
            return result;
        } finally {
            lock.unlock();
        }
    }
}
