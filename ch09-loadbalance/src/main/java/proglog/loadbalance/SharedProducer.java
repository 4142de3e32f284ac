package proglog.loadbalance;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.OffsetRange;

/// Sends the appends of several threads together, through one [Producer]. A thread that appends
/// alone makes a call of its own, which is faster for it. For many threads.
final class SharedProducer {

    /// A larger append costs little more in a call of its own, and would fill the buffer.
    private static final int MAX_BYTES = 64 * 1024;

    private final BiFunction<Batch, Deadline, OffsetRange> alone;
    private final Supplier<Producer> producers;
    private final AtomicInteger appending = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Optional<Producer> producer = Optional.empty(); // written under lock

    /// @param alone appends one batch with a call of its own
    /// @param producers starts a producer, which the client closes
    SharedProducer(BiFunction<Batch, Deadline, OffsetRange> alone, Supplier<Producer> producers) {
        this.alone = alone;
        this.producers = producers;
    }

    /// Appends `batch`, which has no sequence number.
    OffsetRange append(Batch batch, Deadline deadline) {
        boolean isAlone = appending.getAndIncrement() == 0;
        try {
            return isAlone || bytes(batch) > MAX_BYTES
                    ? alone.apply(batch, deadline)
                    : together(batch, deadline);
        } finally {
            appending.decrementAndGet();
        }
    }

    private static long bytes(Batch batch) {
        return batch.values().stream().mapToLong(Bytes::length).sum();
    }

    private OffsetRange together(Batch batch, Deadline deadline) {
        CompletableFuture<OffsetRange> sent = producer().sendAll(batch.values(), deadline);
        try {
            return deadline.await(sent);
        } catch (IllegalArgumentException refused) {
            return alone.apply(batch, deadline); // another thread's values may be the reason
        }
    }

    private Producer producer() {
        return producer.orElseGet(this::start);
    }

    private Producer start() {
        lock.lock();
        try {
            Producer started = producer.orElseGet(producers);
            producer = Optional.of(started);
            return started;
        } finally {
            lock.unlock();
        }
    }
}
