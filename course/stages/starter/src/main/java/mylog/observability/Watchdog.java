package mylog.observability;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import proglog.course.Log;
import proglog.course.observability.MonitoredLog;

/// Stage `watchdog`: wraps another log, and reports whether its appends are healthy. Thread-safe.
/// The lesson is `ch06-observability/README.md`.
public final class Watchdog implements MonitoredLog {

    private final Log log;

    /// @param limit how long an append may take
    /// @param nanoTime the only clock to use; in the server it is `System::nanoTime`
    public Watchdog(Log log, Duration limit, LongSupplier nanoTime) {
        this.log = log;
        throw new UnsupportedOperationException("stage watchdog");
    }

    @Override
    public long append(List<byte[]> values) throws IOException {
        throw new UnsupportedOperationException("stage watchdog");
    }

    /// Why the log is unhealthy; empty if it is healthy.
    @Override
    public Optional<String> problem() {
        throw new UnsupportedOperationException("stage watchdog");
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
