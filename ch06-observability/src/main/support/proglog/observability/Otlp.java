package proglog.observability;

import io.opentelemetry.exporter.otlp.http.metrics.OtlpHttpMetricExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.common.export.RetryPolicy;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import java.net.URI;
import java.time.Duration;

/// Sends spans and metrics to a collector by OTLP over HTTP.
///
/// While the collector is down, spans wait in a bounded queue and are dropped when it is full.
/// Metrics are sums, so the next export makes up for a lost one.
final class Otlp {

    private static final int MAX_QUEUED_SPANS = 2048;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final RetryPolicy RETRY_ONCE =
            RetryPolicy.builder()
                    .setMaxAttempts(2)
                    .setInitialBackoff(Duration.ofMillis(200))
                    .setMaxBackoff(Duration.ofSeconds(1))
                    .build();

    private Otlp() {}

    static SpanProcessor spans(URI collector) {
        String endpoint = endpoint(collector, "traces");
        return BatchSpanProcessor.builder(
                        ExportFailureLog.watch(
                                OtlpHttpSpanExporter.builder()
                                        .setEndpoint(endpoint)
                                        .setTimeout(TIMEOUT)
                                        .setRetryPolicy(RETRY_ONCE)
                                        .build(),
                                endpoint))
                .setMaxQueueSize(MAX_QUEUED_SPANS)
                .setExporterTimeout(TIMEOUT)
                .build();
    }

    static MetricReader metrics(URI collector, Duration every) {
        String endpoint = endpoint(collector, "metrics");
        return PeriodicMetricReader.builder(
                        ExportFailureLog.watch(
                                OtlpHttpMetricExporter.builder()
                                        .setEndpoint(endpoint)
                                        .setTimeout(TIMEOUT)
                                        .setRetryPolicy(RETRY_ONCE)
                                        .build(),
                                endpoint))
                .setInterval(every)
                .build();
    }

    private static String endpoint(URI collector, String signal) {
        String base = collector.toString();
        return (base.endsWith("/") ? base : base + "/") + "v1/" + signal;
    }
}
