package mylog.observability;

import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import proglog.course.Log;

/// Wraps another log, and adds metrics and traces to its calls. Thread-safe. The lesson is
/// `ch06-observability/README.md`.
public final class ObservedLog implements Log {

    /// Store `log`, and create the instruments from `telemetry`.
    public ObservedLog(Log log, OpenTelemetry telemetry) {
        throw new UnsupportedOperationException("stage counters");
    }

    /// Stage `counters`: count in `mylog.records` or `mylog.failures`, with `operation` = `append`.
    ///
    /// Stage `histograms`: record its duration, in seconds, in `mylog.append.duration`.
    ///
    /// Stage `traces`: run it in a span called `append`.
    @Override
    public long append(List<byte[]> values) throws IOException {
        throw new UnsupportedOperationException("stage counters");
    }

    /// Stage `counters`: count in `mylog.records` or `mylog.failures`, with `operation` = `read`.
    @Override
    public Optional<byte[]> read(long offset) throws IOException {
        throw new UnsupportedOperationException("stage counters");
    }

    @Override
    public long end() {
        throw new UnsupportedOperationException("stage counters");
    }

    @Override
    public boolean await(long offset, Duration timeout) throws InterruptedException {
        throw new UnsupportedOperationException("stage counters");
    }

    @Override
    public void close() throws IOException {
        throw new UnsupportedOperationException("stage counters");
    }
}
