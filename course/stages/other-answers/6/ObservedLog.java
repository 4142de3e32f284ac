package mylog.observability;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Scope;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import proglog.course.Log;

/// Another design: one method observes both operations, reads have spans and a histogram too, and
/// the metrics have more attributes.
public final class ObservedLog implements Log {

    private static final List<Double> BOUNDARIES =
            Stream.iterate(0.0001, limit -> limit < 10, limit -> 2 * limit).toList();

    private interface Work<T> {
        T run() throws IOException;
    }

    private final Log log;
    private final Meter meter;
    private final Tracer tracer;

    public ObservedLog(Log log, OpenTelemetry telemetry) {
        this.log = log;
        this.meter = telemetry.getMeter("other");
        this.tracer = telemetry.getTracer("other");
    }

    @Override
    public long append(List<byte[]> values) throws IOException {
        Work<Long> append =
                () -> {
                    long offset = log.append(values);
                    Span.current().setAttribute("offset", offset);
                    return offset;
                };
        return observe("append", append, _ -> values.size());
    }

    @Override
    public Optional<byte[]> read(long offset) throws IOException {
        return observe("read", () -> log.read(offset), value -> value.isPresent() ? 1 : 0);
    }

    private <T> T observe(String name, Work<T> work, ToLongFunction<T> records) throws IOException {
        Attributes labels = Attributes.of(AttributeKey.stringKey("operation"), name);
        Span span = tracer.spanBuilder(name).startSpan();
        long begun = System.nanoTime();
        try (Scope _ = span.makeCurrent()) {
            T result = work.run();
            meter.counterBuilder("mylog.records").build().add(records.applyAsLong(result), labels);
            span.setStatus(StatusCode.OK);
            return result;
        } catch (Throwable failure) {
            labels = labels.toBuilder().put("error.type", failure.getClass().getName()).build();
            meter.counterBuilder("mylog.failures").build().add(1, labels);
            span.recordException(failure).setStatus(StatusCode.ERROR);
            throw failure;
        } finally {
            span.end();
            meter.histogramBuilder("mylog." + name + ".duration")
                    .setUnit("s")
                    .setExplicitBucketBoundariesAdvice(BOUNDARIES)
                    .build()
                    .record((System.nanoTime() - begun) * 1e-9, labels);
        }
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
