package proglog.bench;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Counts acknowledged records, and keeps the first failure. For many threads.
public final class AckCounter {

    private final long start = System.nanoTime();
    private final LongAdder acknowledged = new LongAdder();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /// Adds the result of an append: `records` acknowledged records, or a failure.
    public void done(int records, @Nullable Throwable failed) {
        if (failed == null) {
            acknowledged.add(records);
        } else {
            failure.compareAndSet(null, failed);
        }
    }

    /// Acknowledged records per second so far; throws if any append failed.
    public double rate() throws IOException {
        Throwable failed = failure.get();
        if (failed != null) {
            throw new IOException("an append failed: " + failed, failed);
        }
        return acknowledged.sum() / ((System.nanoTime() - start) / 1e9);
    }
}
