package proglog.observability;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Scope;
import java.util.function.Supplier;

/// Makes spans for a log's operations in a traced request. Thread-safe.
///
/// An operation outside of a traced request gets no span, because that span would start a trace of
/// its own.
final class LogSpans {

    private static final AttributeKey<Long> OFFSET = AttributeKey.longKey("proglog.offset");
    private static final AttributeKey<Long> RECORDS = AttributeKey.longKey("proglog.records");
    private static final AttributeKey<String> KIND = AttributeKey.stringKey("error.type");

    private final Tracer tracer;

    LogSpans(Tracer tracer) {
        this.tracer = tracer;
    }

    /// Whether the current request is traced.
    static boolean areWanted() {
        return Span.current().isRecording();
    }

    /// Runs `work` in a span of its own.
    <T> T around(String name, long records, Supplier<T> work) {
        Span span = tracer.spanBuilder(name).setAttribute(RECORDS, records).startSpan();
        try (Scope _ = span.makeCurrent()) {
            return work.get();
        } catch (RuntimeException failure) {
            span.setStatus(StatusCode.ERROR, String.valueOf(failure.getMessage()));
            span.setAttribute(KIND, LogFailures.kind(failure));
            throw failure;
        } finally {
            span.end();
        }
    }

    /// Records the offset in the current span.
    static void at(long offset) {
        Span.current().setAttribute(OFFSET, offset);
    }
}
