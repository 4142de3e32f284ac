package proglog.observability;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.opentelemetry.exporter.otlp.http.metrics.OtlpHttpMetricExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.common.export.RetryPolicy;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;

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
                                        .setHeaders(() -> logIn(collector))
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
                                        .setHeaders(() -> logIn(collector))
                                        .setTimeout(TIMEOUT)
                                        .setRetryPolicy(RETRY_ONCE)
                                        .build(),
                                endpoint))
                .setInterval(every)
                .build();
    }

    // Java's HTTP client drops the log-in of an address.
    private static Map<String, String> logIn(URI collector) {
        String user = collector.getUserInfo();
        if (user == null) {
            return Map.of();
        }
        byte[] pair = (user.contains(":") ? user : user + ":").getBytes(UTF_8);
        return Map.of("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair));
    }

    // Without the log-in, because the server log names the endpoint.
    private static String endpoint(URI collector, String signal) {
        String base = collector.toString().replaceFirst("//[^/]*@", "//");
        return (base.endsWith("/") ? base : base + "/") + "v1/" + signal;
    }
}
