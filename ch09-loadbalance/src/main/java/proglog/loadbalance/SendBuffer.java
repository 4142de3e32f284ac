package proglog.loadbalance;

import io.grpc.Channel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import proglog.Deadline;
import proglog.LogUnavailableException;

/// The bounded buffer of a [Producer]: callers put values in, the sender thread takes batches out,
/// and connections report what became of them. Thread-safe.
final class SendBuffer {

    private static final long MAX_DIRECT_BYTES = 16 * 1024; // it is encoded under the lock
    private static final long WATCH_NANOS = Duration.ofSeconds(10).toNanos();

    private final SeenOffsets seen;
    private final SendResults results;
    private final long maxBytes;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition(); // the sender thread waits for it
    private final Condition progress = lock.newCondition(); // callers wait for it

    private final BatchQueue queue; // guarded by lock, as all below
    private final SenderLogic logic;
    private final AwakeClock clock = new AwakeClock(System::nanoTime, InstantSource.system());
    private long bufferedBytes;
    private boolean isClosed;
    private boolean isSenderWatching; // it waits, for a period of the clock at most
    private long sentAt; // the last step of sending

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
        this.results = new SendResults(listener);
        this.maxBytes = config.bufferBytes();
        this.queue = new BatchQueue(config, producerIds);
        this.logic =
                new SenderLogic(config, queue, () -> new ProduceConnection(channel, this), now());
        this.sentAt = now();
    }

    /// Takes `send` as soon as there is room for it; fails it when the buffer is closed. Throws a
    /// [LogUnavailableException] if there is no room before `deadline`.
    void add(PendingSend<?> send, Deadline deadline) {
        if (!hasTaken(send, send.bytes(), deadline)) {
            send.result()
                    .completeExceptionally(new LogUnavailableException("the producer is closed"));
        }
    }

    private boolean hasTaken(PendingSend<?> send, long bytes, Deadline deadline) {
        lock.lock();
        try {
            awaitRoom(bytes, deadline);
            if (isClosed) {
                return false;
            }
            long before = queue.lastNumber();
            long now = now();
            boolean wasIdle = queue.isEmpty();
            queue.add(send, now);
            bufferedBytes += bytes;
            boolean isNewBatch = queue.lastNumber() != before;
            if (isNewBatch) {
                results.expect(queue.lastNumber());
            }
            if (wasIdle ? !hasSent(bytes, now) : isNewBatch || logic.canSend()) {
                work.signal();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    // The caller of an idle producer sends a small batch itself, which spares a wake-up. Only while
    // the sender thread waits: then the stream has no other user, and that thread will look in
    // time.
    private boolean hasSent(long bytes, long now) {
        if (!isSenderWatching || bytes > MAX_DIRECT_BYTES || !logic.canSendAlone(now)) {
            return false;
        }
        SenderLogic.Step.Send step = logic.send(now);
        sentAt = now;
        try {
            step.connection().stream().send(step.batch().toBatch());
        } catch (RuntimeException failure) {
            step.connection().abandon("cannot send: " + failure);
        }
        return logic.maxWaitNanos(now) >= AwakeClock.PERIOD.toNanos();
    }

    /// See [Producer#withdraw].
    Optional<RuntimeException> withdraw(CompletableFuture<?> result) {
        List<ProducerBatch> withdrawn = change(() -> queue.withdraw(result));
        RuntimeException reason =
                new LogUnavailableException("no server accepted the batch in time");
        fail(withdrawn, reason);
        return withdrawn.stream().findAny().map(batch -> batch.failure(reason));
    }

    private void awaitRoom(long bytes, Deadline deadline) {
        try {
            while (!isClosed && bufferedBytes > 0 && bufferedBytes + bytes > maxBytes) {
                CallbackRunner.beforeWaiting();
                if (progress.awaitNanos(deadline.remainingNanos()) <= 0) {
                    throw new LogUnavailableException("no room in the buffer before the deadline");
                }
            }
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new LogUnavailableException("interrupted while waiting for the log", interrupt);
        }
    }

    // A pause of this process counts for no timeout: the cluster may have been well all the time.
    private long now() {
        return queue.isEmpty() ? clock.afterIdling() : clock.now(queue::paused);
    }

    /// Takes no more sends. The sender thread stops when every batch has its result.
    void close() {
        change(() -> isClosed = true);
    }

    /// Waits until every earlier send has its result.
    void awaitResults() throws InterruptedException {
        results.await();
    }

    /// Whether every send has its result.
    boolean hasAllResults() {
        return results.isComplete();
    }

    /// Waits for the next step of the sender thread.
    SenderLogic.Step next() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (true) {
                long now = now();
                Optional<SenderLogic.Step> step = logic.next(now, isClosed);
                if (step.isPresent()) {
                    sentAt = now;
                    return step.get();
                }
                isSenderWatching = !queue.isEmpty() || now - sentAt < WATCH_NANOS;
                long most = isSenderWatching ? AwakeClock.PERIOD.toNanos() : Long.MAX_VALUE;
                var unused = work.awaitNanos(Math.min(most, logic.maxWaitNanos(now)));
            }
        } finally {
            isSenderWatching = false;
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

    /// The server has responded on `connection`: the oldest batch there is in the log.
    void answered(ProduceConnection connection, long firstOffset) {
        record Stored(ProducerBatch batch, Duration age) {}
        change(
                        () -> {
                            long now = now();
                            return logic.answered(connection, now)
                                    .map(batch -> new Stored(batch, batch.age(now)));
                        })
                .ifPresent(stored -> {
                    ProducerBatch batch = stored.batch();
                    seen.add(firstOffset + batch.count());
                    results.stored(batch, firstOffset, stored.age(), () -> release(batch));
                });
    }

    void ended(ProduceConnection connection, RuntimeException failure) {
        fail(change(() -> logic.ended(connection, failure, now())), failure);
    }

    /// Fails all that is left. For the sender thread, when it stops.
    void abort(RuntimeException failure) {
        close();
        Optional<ProduceConnection> left = change(logic::disconnect);
        fail(change(queue::giveUp), failure);
        left.ifPresent(connection -> connection.abandon("the producer is closed"));
    }

    /// Fails the sends of `batches`, which are not in the buffer any more.
    void fail(List<ProducerBatch> batches, RuntimeException failure) {
        batches.forEach(batch -> results.failed(batch, failure, () -> release(batch)));
    }

    // Not before its callbacks begin, so that slow ones hold up the senders. Not after them,
    // because a callback may send more.
    private void release(ProducerBatch batch) {
        change(() -> bufferedBytes -= batch.bytes());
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
