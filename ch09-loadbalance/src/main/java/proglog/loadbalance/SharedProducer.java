package proglog.loadbalance;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;

/// Sends the appends of a busy client through one [Producer]: those of several threads travel
/// together, and a message on an open stream costs less than a call. An occasional append makes a
/// call of its own, which leaves no stream open. Thread-safe.
final class SharedProducer {

    /// A larger append costs little more in a call of its own, and would fill the buffer.
    private static final int MAX_BYTES = 64 * 1024;

    /// A client is busy for so long after an append has succeeded.
    private static final long BUSY_NANOS = Duration.ofMillis(10).toNanos();

    private final BiFunction<Batch, Deadline, OffsetRange> alone;
    private final Supplier<Producer> producers;
    private final LongSupplier nanoTime;
    private final AtomicInteger appending = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Optional<Producer> producer = Optional.empty(); // written under lock
    private volatile long busyUntil; // written by any thread

    /// @param alone appends one batch with a call of its own
    /// @param producers starts a producer, which the client closes
    SharedProducer(
            BiFunction<Batch, Deadline, OffsetRange> alone,
            Supplier<Producer> producers,
            LongSupplier nanoTime) {
        this.alone = alone;
        this.producers = producers;
        this.nanoTime = nanoTime;
        this.busyUntil = nanoTime.getAsLong();
    }

    /// Appends `batch`, which has no sequence number.
    OffsetRange append(Batch batch, Deadline deadline) {
        boolean isBusy = appending.getAndIncrement() > 0 || nanoTime.getAsLong() - busyUntil < 0;
        try {
            OffsetRange offsets =
                    isBusy && bytes(batch) <= MAX_BYTES
                            ? together(batch, deadline)
                            : alone.apply(batch, deadline);
            busyUntil = nanoTime.getAsLong() + BUSY_NANOS;
            return offsets;
        } finally {
            appending.decrementAndGet();
        }
    }

    private static long bytes(Batch batch) {
        return batch.values().stream().mapToLong(Bytes::length).sum();
    }

    private OffsetRange together(Batch batch, Deadline deadline) {
        Producer sending = producer.filter(one -> !one.isClosed()).orElseGet(this::start);
        if (sending.isClosed()) { // the client is closing, and its callbacks may still append
            return alone.apply(batch, deadline);
        }
        CompletableFuture<OffsetRange> sent = sending.sendAwaited(batch.values(), deadline);
        try {
            return deadline.await(sent);
        } catch (IllegalArgumentException refused) {
            return alone.apply(batch, deadline); // another thread's values may be the reason
        } catch (OutcomeUnknownException unknown) {
            if (sent.isDone()) {
                throw unknown;
            }
            throw sending.withdraw(sent).orElse(unknown);
        }
    }

    /// Closes the producer, if there is one. A later append starts another.
    void release() {
        producer.ifPresent(Producer::close);
    }

    private Producer start() {
        lock.lock();
        try {
            Producer started = producer.filter(one -> !one.isClosed()).orElseGet(producers);
            producer = Optional.of(started);
            return started;
        } finally {
            lock.unlock();
        }
    }
}
