package proglog.observability;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;

/// [CallLine#write], without a network.
final class CallLineTest {

    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final Set<String> SERVER_FAILURES =
            Set.of("UNKNOWN", "INTERNAL", "DATA_LOSS", "UNAVAILABLE", "ABORTED");

    private record Line(ILoggingEvent event, String trace) {}

    private final Logger logger = (Logger) LoggerFactory.getLogger(RequestLogging.class);
    private final List<Line> lines = new ArrayList<>();
    private final AppenderBase<ILoggingEvent> appender =
            new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    lines.add(new Line(event, Span.current().getSpanContext().getTraceId()));
                }
            };

    @BeforeEach
    void listen() {
        logger.setLevel(Level.INFO);
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(appender);
        logger.setLevel(null);
    }

    @Test
    void isWrittenOnce() {
        CallLine line = begin();

        line.write(Status.OK);
        line.write(Status.CANCELLED);

        assertThat(only().event().getFormattedMessage()).startsWith("log.v1.Log/Produce OK in ");
    }

    @Test
    void belongsToTheTraceOfItsCall() {
        SpanContext call =
                SpanContext.create(
                        TRACE,
                        "b7ad6b7169203331",
                        TraceFlags.getSampled(),
                        TraceState.getDefault());
        CallLine line;
        try (Scope _ = Span.wrap(call).makeCurrent()) {
            line = begin();
        }

        line.write(Status.OK);

        assertThat(only().trace()).as("the current trace while logging").isEqualTo(TRACE);
        assertThat(Span.current()).as("the current span afterwards").isEqualTo(Span.getInvalid());
    }

    @Test
    void hasKeyValuesForLogProcessors() {
        begin().write(Status.OK);

        List<KeyValuePair> pairs =
                Objects.requireNonNullElse(only().event().getKeyValuePairs(), List.of());
        assertThat(pairs)
                .as("the line's key-values")
                .map(pair -> pair.key)
                .contains(
                        "rpc.method",
                        "rpc.response.status_code",
                        "duration_ms",
                        "client.address",
                        "subject",
                        "received",
                        "sent");
    }

    @ParameterizedTest
    @EnumSource
    void isAWarningOnlyIfTheServerHasFailed(Status.Code code) {
        begin().write(code.toStatus());

        assertThat(only().event().getLevel())
                .as("the level of %s", code)
                .isEqualTo(SERVER_FAILURES.contains(code.name()) ? Level.WARN : Level.INFO);
    }

    private Line only() {
        assertThat(lines).as("the lines of one call").hasSize(1);
        return lines.getFirst();
    }

    private static CallLine begin() {
        return CallLine.begin(new ProduceCall(), Duration.ofDays(1));
    }

    private static final class ProduceCall extends ServerCall<ProduceRequest, ProduceResponse> {

        @Override
        public MethodDescriptor<ProduceRequest, ProduceResponse> getMethodDescriptor() {
            return LogGrpc.getProduceMethod();
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(ProduceResponse message) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }
    }
}
