package proglog.observability;

import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.time.Instant;
import java.util.List;
import java.util.function.ToLongFunction;
import proglog.Appender;
import proglog.Batch;
import proglog.CommitLog;
import proglog.Consistency;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetRange;

/// A log that measures another log: it counts and times the operations, and adds a span for each
/// append and read to the trace of the current request. Thread-safe.
///
/// Cursors have no spans: the trace of a stream that never ends would never be complete.
public final class MeteredLog implements CommitLog {

    private final CommitLog log;
    private final LogMeter metrics;
    private final LogSpans spans;
    private final boolean tracesStreams;
    private final List<Runnable> gauges;

    private MeteredLog(
            CommitLog log,
            LogMeter metrics,
            LogSpans spans,
            boolean tracesStreams,
            List<Runnable> gauges) {
        this.log = log;
        this.metrics = metrics;
        this.spans = spans;
        this.tracesStreams = tracesStreams;
        this.gauges = gauges;
    }

    /// Measures `log`, and closes it when the result is closed. Returns `log` itself if `telemetry`
    /// is off.
    public static CommitLog over(CommitLog log, Telemetry telemetry) {
        if (!telemetry.isOn()) {
            return log;
        }
        Meter meter = telemetry.meter();
        return new MeteredLog(
                log,
                new LogMetrics(meter),
                new LogSpans(telemetry.tracer()),
                true,
                List.of(
                        Series.FIRST_OFFSET.gauge(
                                meter, gauge -> observe(log, OffsetRange::first, gauge)),
                        Series.NEXT_OFFSET.gauge(
                                meter, gauge -> observe(log, OffsetRange::next, gauge))));
    }

    /// Measures one of many logs. `meter` takes the measurements, and the appends of a stream get
    /// no spans, so that tracing never slows them.
    public static CommitLog over(CommitLog log, Telemetry telemetry, LogMeter meter) {
        return new MeteredLog(log, meter, new LogSpans(telemetry.tracer()), false, List.of());
    }

    private static void observe(
            CommitLog log, ToLongFunction<OffsetRange> end, ObservableLongMeasurement gauge) {
        try {
            gauge.record(end.applyAsLong(log.offsets()));
        } catch (LogUnavailableException _) {
            // the log is closed
        }
    }

    @Override
    public OffsetRange append(Batch batch, Deadline deadline) {
        return LogSpans.areWanted()
                ? spans.around("log append", batch.size(), () -> timed(batch, deadline))
                : timed(batch, deadline);
    }

    private OffsetRange timed(Batch batch, Deadline deadline) {
        long begun = System.nanoTime();
        try {
            OffsetRange offsets = log.append(batch, deadline);
            metrics.appended(batch.values(), System.nanoTime() - begun);
            LogSpans.at(offsets.first());
            return offsets;
        } catch (RuntimeException failure) {
            metrics.failed("append", failure);
            throw failure;
        }
    }

    /// In a traced request, appends run one after the other, so that each has a span.
    @Override
    public Appender appender() {
        return tracesStreams && LogSpans.areWanted()
                ? CommitLog.super.appender()
                : new MeteredAppender(log.appender(), metrics);
    }

    @Override
    public LogRecord read(long offset, Consistency consistency, Deadline deadline) {
        return LogSpans.areWanted()
                ? spans.around("log read", 1, () -> counted(offset, consistency, deadline))
                : counted(offset, consistency, deadline);
    }

    private LogRecord counted(long offset, Consistency consistency, Deadline deadline) {
        LogSpans.at(offset);
        try {
            LogRecord found = log.read(offset, consistency, deadline);
            metrics.read(1, found.value().length());
            return found;
        } catch (RuntimeException failure) {
            metrics.failed("read", failure);
            throw failure;
        }
    }

    @Override
    public OffsetRange offsets() {
        return log.offsets();
    }

    @Override
    public long offsetAt(Instant time) {
        return log.offsetAt(time);
    }

    @Override
    public LogCursor follow(long offset) {
        try {
            return new MeteredCursor(log.follow(offset), metrics);
        } catch (RuntimeException failure) {
            metrics.failed("follow", failure);
            throw failure;
        }
    }

    @Override
    public void close() {
        gauges.forEach(Runnable::run);
        log.close();
    }
}
