package mylog.observability;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import proglog.course.Log;
import proglog.course.observability.MonitoredLog;

/// Behaves as another log does, and knows whether its appends work. Thread-safe.
public final class Watchdog implements MonitoredLog {

    private final Log log;
    private final Duration limit;
    private final LongSupplier nanoTime;
    private final Map<Object, Long> starts = new ConcurrentHashMap<>(); // of the running appends
    private volatile Optional<String> failure = Optional.empty();

    public Watchdog(Log log, Duration limit, LongSupplier nanoTime) {
        this.log = log;
        this.limit = limit;
        this.nanoTime = nanoTime;
    }

    @Override
    public long append(List<byte[]> values) throws IOException {
        Object call = new Object(); // two appends may have the same start, and the same values
        starts.put(call, nanoTime.getAsLong());
        try {
            long offset = log.append(values);
            failure = Optional.empty();
            return offset;
        } catch (IOException e) {
            failure = Optional.of("an append has failed: " + e);
            throw e;
        } finally {
            starts.remove(call);
        }
    }

    // It leaves the log alone: a stalled append may hold the log's lock.
    @Override
    public Optional<String> problem() {
        long now = nanoTime.getAsLong();
        if (starts.values().stream().anyMatch(start -> now - start > limit.toNanos())) {
            return Optional.of("an append has stalled for over " + limit.toMillis() + " ms");
        }
        return failure;
    }

    @Override
    public Optional<byte[]> read(long offset) throws IOException {
        return log.read(offset);
    }

    @Override
    public long end() {
        return log.end();
    }

    @Override
    public boolean await(long offset, Duration timeout) throws InterruptedException {
        return log.await(offset, timeout);
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
