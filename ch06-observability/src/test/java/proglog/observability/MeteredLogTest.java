package proglog.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.PointData;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.CommitLogContract;
import proglog.InMemoryLog;
import proglog.LogCursor;
import proglog.LogUnavailableException;
import proglog.OffsetOutOfRangeException;

/// [MeteredLog#timed] and [MeteredLog#counted]. A metered log keeps the contract of every log, and
/// measures its operations.
final class MeteredLogTest implements CommitLogContract {

    private final Observed observed = Observed.everything();
    private final CommitLog log = MeteredLog.over(new InMemoryLog(), observed.telemetry());

    @Override
    public CommitLog open(Path directory, InstantSource clock) {
        return MeteredLog.over(new InMemoryLog(clock), observed.telemetry());
    }

    @AfterEach
    void stop() {
        log.close();
        observed.close();
    }

    @Test
    void isTheLogItselfWhenTelemetryIsOff() {
        assertThat(MeteredLog.over(log, Telemetry.off())).isSameAs(log);
    }

    @Test
    void countsAndTimesAppends() {
        log.append(List.of(Bytes.utf8("abc"), Bytes.utf8("de")));
        log.append(Bytes.EMPTY);

        assertThat(observed.sum(Series.APPENDED_RECORDS)).isEqualTo(3);
        assertThat(observed.sum(Series.APPENDED)).isEqualTo(5);
        assertThat(metric(Series.APPEND_DURATION).getHistogramData().getPoints())
                .singleElement()
                .satisfies(point -> {
                    assertThat(point.getCount()).isEqualTo(2);
                    assertThat(point.getSum()).isPositive();
                });
    }

    @Test
    void countsReadsAndCursors() throws InterruptedException {
        log.append(List.of(Bytes.utf8("abc"), Bytes.utf8("de")));
        log.read(0);
        try (LogCursor cursor = log.follow(0)) {
            cursor.next();
            cursor.next();
            assertThat(observed.sum(Series.CURSORS)).isEqualTo(1);
            cursor.close();
        }

        assertThat(observed.sum(Series.CURSORS)).as("closed once").isZero();
        assertThat(observed.sum(Series.READ_RECORDS)).isEqualTo(3);
        assertThat(observed.sum(Series.READ)).isEqualTo(8);
    }

    @Test
    void hasCountedEveryRecordWhenACursorWaits() throws InterruptedException {
        log.append(List.of(Bytes.utf8("a"), Bytes.utf8("b")));
        try (LogCursor cursor = log.follow(0);
                var reader =
                        Background.start(() -> {
                            cursor.next();
                            cursor.next();
                            return cursor.next();
                        })) {
            Background.until(() -> observed.sum(Series.READ_RECORDS) == 2);

            log.append(Bytes.utf8("c"));

            assertThat(reader.result().value()).isEqualTo(Bytes.utf8("c"));
        }
    }

    @Test
    void countsFailuresByKind() {
        assertThatThrownBy(() -> log.read(7)).isInstanceOf(OffsetOutOfRangeException.class);
        assertThatThrownBy(() -> log.follow(-1)).isInstanceOf(OffsetOutOfRangeException.class);
        log.close();
        assertThatThrownBy(() -> log.append(Bytes.EMPTY))
                .isInstanceOf(LogUnavailableException.class);

        assertThat(
                        metric(Series.FAILURES).getLongSumData().getPoints().stream()
                                .map(PointData::getAttributes))
                .containsExactlyInAnyOrder(
                        failure("read", "out_of_range"),
                        failure("follow", "out_of_range"),
                        failure("append", "unavailable"));
    }

    private static Attributes failure(String operation, String kind) {
        return Attributes.builder()
                .put("proglog.operation", operation)
                .put("error.type", kind)
                .build();
    }

    @Test
    void showsItsOffsetsUntilItIsClosed() {
        log.append(List.of(Bytes.utf8("a"), Bytes.utf8("b")));

        assertThat(gauge(Series.FIRST_OFFSET)).isZero();
        assertThat(gauge(Series.NEXT_OFFSET)).isEqualTo(2);

        log.close();
        assertThat(observed.metrics().stream().map(MetricData::getName))
                .doesNotContain(Series.NEXT_OFFSET.id());
    }

    @Test
    void addsSpansToTheTraceOfTheRequest() {
        Span request = observed.telemetry().tracer().spanBuilder("request").startSpan();
        try (Scope _ = request.makeCurrent()) {
            log.append(List.of(Bytes.utf8("a"), Bytes.utf8("b")));
            log.read(1);
            assertThatThrownBy(() -> log.read(9)).isInstanceOf(OffsetOutOfRangeException.class);
        }

        assertThat(observed.spans())
                .hasSize(3)
                .allSatisfy(span ->
                        assertThat(span.getParentSpanContext())
                                .isEqualTo(request.getSpanContext()));
        SpanData append = observed.spans().getFirst();
        assertThat(append.getName()).isEqualTo("log append");
        assertThat(append.getAttributes().asMap())
                .containsEntry(AttributeKey.longKey("proglog.records"), 2L)
                .containsEntry(AttributeKey.longKey("proglog.offset"), 0L)
                .hasSize(2);
        assertThat(observed.spans())
                .as("the offsets in the spans of the append, the read and the failed read")
                .map(span -> span.getAttributes().get(AttributeKey.longKey("proglog.offset")))
                .containsExactly(0L, 1L, 9L);
        assertThat(observed.spans().getLast().getStatus())
                .isEqualTo(StatusData.create(StatusCode.ERROR, "offset 9 is outside [0, 2)"));
    }

    @Test
    void addsNoSpansWithoutATrace() {
        log.append(Bytes.utf8("a"));
        log.read(0);

        assertThat(observed.spans()).isEmpty();
    }

    private MetricData metric(Series series) {
        return observed.metrics().stream()
                .filter(metric -> metric.getName().equals(series.id()))
                .findFirst()
                .orElseThrow();
    }

    private long gauge(Series series) {
        return metric(series).getLongGaugeData().getPoints().iterator().next().getValue();
    }
}
