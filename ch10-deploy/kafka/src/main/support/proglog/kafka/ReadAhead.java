package proglog.kafka;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.record.internal.MemoryRecords;
import proglog.CommitLog;

/// The batches that a consumer which is behind will ask for next. A consumer has one fetch under
/// way, so without them the node and the consumer would work in turns. A committed record never
/// changes, so a batch stays right. For many threads.
final class ReadAhead implements AutoCloseable {

    private static final Duration KEPT = Duration.ofSeconds(1);

    private record Start(CommitLog log, long offset) {}

    private final Map<Start, MemoryRecords> batches = new ConcurrentHashMap<>();
    private final MemoryPool.Share share;

    /// @param share for the batches, which [#close] closes
    ReadAhead(MemoryPool.Share share) {
        this.share = share;
    }

    void add(CommitLog log, MemoryRecords batch) {
        batches.put(new Start(log, batch.firstBatch().baseOffset()), batch);
    }

    /// Closes it soon, for the consumer may not come back.
    void expire() {
        CompletableFuture.delayedExecutor(KEPT.toMillis(), TimeUnit.MILLISECONDS)
                .execute(this::close);
    }

    /// Takes the batch that begins at `offset`, if it has `room` bytes at most.
    Optional<MemoryRecords> take(CommitLog log, long offset, int room) {
        return Optional.ofNullable(batches.remove(new Start(log, offset)))
                .filter(batch -> batch.sizeInBytes() <= room);
    }

    /// Gives back the memory, which the next fetch is about to ask for.
    void release() {
        share.close();
    }

    @Override
    public void close() {
        batches.clear();
        release();
    }
}
