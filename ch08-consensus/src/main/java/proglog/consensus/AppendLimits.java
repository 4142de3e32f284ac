package proglog.consensus;

import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;

/// What a node rejects before it proposes or forwards anything.
public final class AppendLimits {

    /// A batch may be as large as an entry of Raft's log: 24 MiB.
    private static final int MAX_BATCH_BYTES = 24 * 1024 * 1024;

    private AppendLimits() {}

    /// Rejects a batch that is too large.
    public static void requireFits(Batch batch, int maxValueBytes) {
        long bytes = 4L * batch.size();
        for (Bytes value : batch.values()) {
            bytes += value.length();
            if (value.length() > maxValueBytes) {
                throw new IllegalArgumentException(
                        "a value of %s bytes is over the limit of %s bytes"
                                .formatted(value.length(), maxValueBytes));
            }
        }
        if (bytes > MAX_BATCH_BYTES) {
            throw new IllegalArgumentException(
                    "a batch of %s bytes is over the limit of %s bytes"
                            .formatted(bytes, MAX_BATCH_BYTES));
        }
    }

    public static void requireTime(Deadline deadline) {
        if (deadline.hasPassed()) {
            throw new LogUnavailableException("the deadline passed before the append began");
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new LogUnavailableException("interrupted before the append began");
        }
    }
}
