package proglog.course.observability;

import static proglog.course.ListLog.FAR;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import proglog.course.Log;
import proglog.course.observability.ScriptedLog.Step;

/// Stage 6c: each append has a span, in the trace of the request that asked for it.
public abstract class SpanChecks extends ObservedLogChecks {

    private static final AttributeKey<Long> OFFSET = AttributeKey.longKey("offset");

    @Test
    void anAppendIsASpanWithItsOffset() throws IOException {
        inner.lengthen();
        Log log = observed();

        step("Two records are appended at offset " + FAR + ".");
        during(start("request"), () -> log.append(values(2)));

        SpanData span = ended("append");
        if (!Objects.equals(span.getAttributes().get(OFFSET), FAR)) {
            step("The span has the attributes " + span.getAttributes() + ".");
            throw story(
                    "The span does not say where the records went.",
                    "Set the attribute offset to the first offset, a long, before the span ends.");
        }
        if (span.getStatus().getStatusCode() == StatusCode.ERROR) {
            throw story(
                    "The span of an append that succeeded has the status ERROR.",
                    "Set the status only when the inner log throws.");
        }
    }

    @Test
    void theSpanIsAChildOfItsRequest() throws IOException {
        Log log = observed();

        for (String name : List.of("first request", "second request")) {
            spans.reset();
            step("An append runs while the span \"" + name + "\" is current.");
            Span request = start(name);
            during(request, () -> log.append(values(1)));

            if (!ended("append").getParentSpanContext().equals(request.getSpanContext())) {
                throw story(
                        "The span of the append is not a child of its request's span.",
                        "A new span takes the current span as its parent, unless you set another.");
            }
        }
    }

    @Test
    void theInnerLogWorksInsideOfTheSpan() throws IOException {
        Log log = observed();
        step("During an append, the inner log makes a span called sync.");
        inner.duringNext(() -> start("sync").end());

        during(start("request"), () -> log.append(values(1)));

        if (!ended("sync").getParentSpanId().equals(ended("append").getSpanId())) {
            throw story(
                    "The span sync is not a child of the span append.",
                    "Starting a span does not make it current. Call makeCurrent before the inner"
                            + " append.");
        }
    }

    @Test
    void theSpanOfAFailedAppendEndsAsAnError() throws IOException {
        Log log = observed();

        for (Exception failure : failures()) {
            spans.reset();
            during(start("request"), () -> fail("append", failure, () -> log.append(values(1))));

            if (ended("append").getStatus().getStatusCode() != StatusCode.ERROR) {
                throw story(
                        "The span of a failed append looks like a success.",
                        "Call setStatus(StatusCode.ERROR) before the span ends, for checked and"
                                + " unchecked exceptions. recordException sets no status.");
            }
        }
    }

    @Test
    void overlappingAppendsHaveASpanEach() throws IOException {
        Log log = observed();
        step("While one append waits in the inner log, a thread without a current span appends.");
        inner.duringNext(() -> meanwhile(() -> log.append(values(1))));

        during(start("request"), () -> log.append(values(1)));

        if (named("append").stream().map(SpanData::getTraceId).distinct().count() != 2) {
            throw story(
                    "The two traces should have one ended span called append each.",
                    "Start a span also if none is current, and keep it in a local variable: threads"
                            + " share the fields.");
        }
        var offsets =
                named("append").stream().map(span -> span.getAttributes().get(OFFSET)).toList();
        if (!offsets.equals(List.of(0L, 1L))) {
            throw story(
                    "The appends got the offsets 0 and 1, but their spans say " + offsets + ".",
                    "Take the offset that the inner append returns, not end().");
        }
    }

    @Test
    void anAppendThatIsNotSampledIsStillMeasured() throws IOException {
        Log log = observed();
        SpanContext unsampled =
                SpanContext.create(
                        "a".repeat(32),
                        "b".repeat(16),
                        TraceFlags.getDefault(),
                        TraceState.getDefault());
        step("An append runs in a trace that is not sampled.");
        during(Span.wrap(unsampled), () -> log.append(values(1)));
        requireMeasured("mylog.records", "mylog.append.duration");
        during(
                Span.wrap(unsampled),
                () -> fail("append", failures().getFirst(), () -> log.append(values(1))));
        requireMeasured("mylog.failures");
    }

    private void requireMeasured(String... names) {
        for (String name : names) {
            if (metrics(name).isEmpty()) {
                step(metricNames());
                throw story(
                        name + " has missed the append.",
                        "Only traces are sampled. Count and time an append whether or not its span"
                                + " is recorded.");
            }
        }
    }

    private Span start(String name) {
        return telemetry.getTracer("checks").spanBuilder(name).startSpan();
    }

    /// Runs `work` while `request` is current, and expects that it is current afterwards.
    private void during(Span request, Step work) throws IOException {
        try (Scope _ = request.makeCurrent()) {
            work.run();
            if (!Span.current().equals(request)) {
                step("After the append, another span is the current one.");
                throw story(
                        "The thread's next work would land in the trace of this append.",
                        "Close the Scope of makeCurrent, with try-with-resources.");
            }
        }
        request.end();
    }

    private SpanData ended(String name) {
        List<SpanData> found = named(name);
        if (found.size() != 1) {
            step(
                    "The spans that have ended are "
                            + spans.getFinishedSpanItems().stream().map(SpanData::getName).toList()
                            + ".");
            throw story(
                    "One span called %s should have ended, but %s have."
                            .formatted(name, found.size()),
                    "Start one span for each append. It is exported only when it ends, so end it in"
                            + " a finally block.");
        }
        return found.getFirst();
    }

    private List<SpanData> named(String name) {
        return spans.getFinishedSpanItems().stream()
                .filter(span -> span.getName().equals(name))
                .toList();
    }
}
