package proglog.topics.partition;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Keeps the batches of a producer in order while the partition has none of them. Not thread-safe.
///
/// The partition accepts any sequence from an unknown producer, as Kafka does. If its first batch
/// has failed and will be retried, the second one, which is in flight, would be stored before it.
/// Kafka's clients retry their oldest batch first. So a batch in doubt fails once with a retriable
/// error, and is accepted when it returns, unless an earlier batch has failed in between.
///
/// @param <K> identifies a producer in one partition
public final class FirstBatches<K> {

    private static final int MAX_PRODUCERS = 1024;

    private final SequencedMap<K, Stamp> lastFailed = new LinkedHashMap<>();

    /// Creates an instance that knows of no failure.
    public FirstBatches() {}

    /// Notes that `batch` has failed with an error that `producer` retries.
    public void failed(K producer, Stamp batch) {
        lastFailed.putLast(producer, batch);
        if (lastFailed.size() > MAX_PRODUCERS) {
            lastFailed.pollFirstEntry();
        }
    }

    /// Whether an earlier batch than `batch` may still be retried.
    ///
    /// @param mayHaveFailedElsewhere whether there may be failures that this instance has not seen
    public boolean mayOvertake(K producer, Stamp batch, boolean mayHaveFailedElsewhere) {
        Stamp failed = lastFailed.get(producer);
        if (batch.sequence() == 0) {
            return false;
        }
        return (failed == null || failed.epoch() != batch.epoch())
                ? mayHaveFailedElsewhere
                : batch.isAfter(failed);
    }

    /// Evicts the failure of `producer`, whose next batch is on its way into the partition.
    public void remove(K producer) {
        lastFailed.remove(producer);
    }

    void clear() {
        lastFailed.clear();
    }
}
