package proglog.course.observability;

import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.exporter.prometheus.PrometheusHttpServer;
import io.opentelemetry.exporter.prometheus.PrometheusHttpServerBuilder;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.util.Collection;
import java.util.Locale;

/// OpenTelemetry's SDK for one machine: metrics on a page for Prometheus, spans on standard output.
public final class LocalTelemetry {

    private LocalTelemetry() {}

    /// Serves `http://127.0.0.1:<port>/metrics`, and prints the spans of the traces that a client
    /// has begun, each when it ends.
    public static OpenTelemetrySdk start(int port) {
        return start(PrometheusHttpServer.builder().setHost("127.0.0.1").setPort(port));
    }

    /// The same with the metrics on `server`.
    public static OpenTelemetrySdk start(PrometheusHttpServerBuilder server) {
        var page = server.setOtelScopeLabelsEnabled(false).build();
        return OpenTelemetrySdk.builder()
                .setMeterProvider(SdkMeterProvider.builder().registerMetricReader(page).build())
                .setTracerProvider(
                        SdkTracerProvider.builder()
                                .setSampler(Sampler.parentBased(Sampler.alwaysOff()))
                                .addSpanProcessor(SimpleSpanProcessor.create(new SpanPrinter()))
                                .build())
                .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
                .build();
    }

    private static final class SpanPrinter implements SpanExporter {

        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            for (SpanData span : spans) {
                System.out.printf(
                        Locale.ROOT,
                        "trace %.8s  span %.8s  parent %.8s  %7.1f ms  %s%s%n",
                        span.getTraceId(),
                        span.getSpanId(),
                        span.getParentSpanId(),
                        (span.getEndEpochNanos() - span.getStartEpochNanos()) / 1e6,
                        span.getName(),
                        span.getStatus().getStatusCode() == StatusCode.ERROR ? "  ERROR" : "");
            }
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode flush() {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode shutdown() {
            return CompletableResultCode.ofSuccess();
        }
    }
}
