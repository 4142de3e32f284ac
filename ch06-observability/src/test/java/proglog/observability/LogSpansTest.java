package proglog.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import proglog.LogUnavailableException;

/// [LogSpans#around].
final class LogSpansTest {

    private final Observed observed = Observed.everything();
    private final LogSpans spans = new LogSpans(observed.telemetry().tracer());

    @AfterEach
    void stop() {
        observed.close();
    }

    @Test
    void haveANameAndTheNumberOfRecords() {
        assertThat(spans.around("log append", 3, () -> "done")).isEqualTo("done");

        assertThat(only().getName()).isEqualTo("log append");
        assertThat(only().getAttributes().get(AttributeKey.longKey("proglog.records")))
                .isEqualTo(3);
        assertThat(only().getStatus()).isEqualTo(StatusData.unset());
    }

    @Test
    void areCurrentOnlyDuringTheWork() {
        String inside =
                spans.around(
                        "log read",
                        1,
                        () -> {
                            LogSpans.at(7);
                            return Span.current().getSpanContext().getSpanId();
                        });

        assertThat(only().getSpanId()).isEqualTo(inside);
        assertThat(only().getAttributes().get(AttributeKey.longKey("proglog.offset"))).isEqualTo(7);
        assertThat(Span.current().getSpanContext().isValid())
                .as("whether a span is still current")
                .isFalse();
    }

    @Test
    void recordAFailureAndRethrowIt() {
        LogUnavailableException failure = new LogUnavailableException("the log is closed");

        assertThatThrownBy(() ->
                        spans.around(
                                "log append",
                                1,
                                () -> {
                                    throw failure;
                                }))
                .isSameAs(failure);

        assertThat(only().getStatus())
                .isEqualTo(StatusData.create(StatusCode.ERROR, "the log is closed"));
        assertThat(only().getAttributes().get(AttributeKey.stringKey("error.type")))
                .isEqualTo("unavailable");
        assertThat(Span.current().getSpanContext().isValid())
                .as("whether a span is still current")
                .isFalse();
    }

    private SpanData only() {
        assertThat(observed.spans()).hasSize(1);
        return observed.spans().getFirst();
    }
}
