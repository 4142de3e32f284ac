package proglog.kafka;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.named.Partition;

/// Has majorities confirm the offsets of a request's partitions, many at a time. One by one, a
/// request for thousands of partitions would take as many round trips. Not thread-safe.
final class Confirmations {

    private static final int AT_ONCE = 64;

    private final Deadline deadline = Deadline.after(Limits.PATIENCE);
    private final Semaphore slots = new Semaphore(AT_ONCE);
    private final Map<Partition, CompletableFuture<OffsetRange>> begun = new HashMap<>();

    /// Begins to confirm the offsets of `partition`, as soon as few enough others are in progress.
    void begin(Partition partition) {
        CompletableFuture<OffsetRange> result = new CompletableFuture<>();
        if (begun.putIfAbsent(partition, result) == null) {
            slots.acquireUninterruptibly(); // each holder ends by the deadline
            Thread.ofVirtual().name("kafka-offsets").start(() -> confirm(partition, result));
        }
    }

    private void confirm(Partition partition, CompletableFuture<OffsetRange> result) {
        try {
            result.complete(partition.confirmedOffsets(deadline));
        } catch (RuntimeException | Error failure) {
            result.completeExceptionally(failure);
        } finally {
            slots.release();
        }
    }

    /// The confirmed offsets of `partition`, whether or not their confirmation has begun.
    OffsetRange of(Partition partition) {
        CompletableFuture<OffsetRange> result = begun.get(partition);
        return result == null
                ? partition.confirmedOffsets(deadline)
                : Deadline.never().await(result);
    }
}
