package proglog.observability;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.exporter.prometheus.PrometheusMetricReader;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.ExemplarFilter;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.SdkMeterProviderBuilder;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SdkTracerProviderBuilder;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import proglog.http.Handler;

/// Owns the OpenTelemetry SDK, which collects metrics and traces and exports them by OTLP or to a
/// scraper. Thread-safe.
///
/// Classes that record check [#isOn] once, when they are created, so telemetry that is [#off] costs
/// nothing later. Nothing is registered globally.
public final class Telemetry implements AutoCloseable {

    private static final String SCOPE = "proglog";
    private static final long CLOSE_SECONDS = 5;
    private static final int MAX_SERIES = 25_000; // of one metric; the SDK merges further ones

    private final Optional<OpenTelemetrySdk> sdk;
    private final PrometheusRegistry prometheus;
    private final RecentSpans recent;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private Telemetry(
            Optional<OpenTelemetrySdk> sdk, PrometheusRegistry prometheus, RecentSpans recent) {
        this.sdk = sdk;
        this.prometheus = prometheus;
        this.recent = recent;
    }

    /// Telemetry that collects nothing.
    public static Telemetry off() {
        return new Telemetry(Optional.empty(), new PrometheusRegistry(), new RecentSpans());
    }

    /// Starts to collect, and to export as `config` says.
    public static Telemetry start(TelemetryConfig config) {
        return start(
                config,
                config.otlp().map(Otlp::spans).stream().toList(),
                config.otlp().map(to -> Otlp.metrics(to, config.exportEvery())).stream().toList());
    }

    static Telemetry start(
            TelemetryConfig config, List<SpanProcessor> processors, List<MetricReader> readers) {
        Resource resource = resource(config);
        SdkTracerProviderBuilder tracers =
                SdkTracerProvider.builder()
                        .setResource(resource)
                        .setSampler(RequestSampler.of(config));
        RecentSpans recent = new RecentSpans();
        tracers.addSpanProcessor(recent);
        processors.forEach(tracers::addSpanProcessor);
        SdkMeterProviderBuilder meters =
                SdkMeterProvider.builder()
                        .setResource(resource)
                        // exemplars cost an object for each measurement, and are not used
                        .setExemplarFilter(ExemplarFilter.alwaysOff());
        readers.forEach(reader -> meters.registerMetricReader(reader, _ -> MAX_SERIES));
        PrometheusRegistry prometheus = new PrometheusRegistry();
        if (config.prometheus()) {
            PrometheusMetricReader reader =
                    PrometheusMetricReader.builder().setOtelScopeLabelsEnabled(false).build();
            meters.registerMetricReader(reader, _ -> MAX_SERIES);
            prometheus.register(reader);
        }
        OpenTelemetrySdk sdk =
                OpenTelemetrySdk.builder()
                        .setTracerProvider(tracers.build())
                        .setMeterProvider(meters.build())
                        .setPropagators(
                                ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
                        .build();
        return new Telemetry(Optional.of(sdk), prometheus, recent);
    }

    private static Resource resource(TelemetryConfig config) {
        return Resource.getDefault()
                .merge(
                        Resource.create(
                                Attributes.builder()
                                        .put("service.name", config.service())
                                        .put("service.instance.id", config.instance())
                                        .build()));
    }

    /// Whether anything is collected.
    public boolean isOn() {
        return sdk.isPresent();
    }

    /// The series for a scraper; empty if scraping is off.
    public PrometheusRegistry prometheus() {
        return prometheus;
    }

    /// A page with the traces that ended last.
    public Handler traces() {
        return new TracesPage(recent::all);
    }

    /// The OpenTelemetry API, for libraries that need it.
    public OpenTelemetry api() {
        return sdk.isPresent() ? sdk.get() : OpenTelemetry.noop();
    }

    /// The meter for our series.
    public Meter meter() {
        return api().getMeter(SCOPE);
    }

    /// The tracer for our spans.
    public Tracer tracer() {
        return api().getTracer(SCOPE);
    }

    /// Exports what was collected, for a few seconds at most, and stops. Closing again does
    /// nothing.
    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            sdk.ifPresent(open -> open.shutdown().join(CLOSE_SECONDS, TimeUnit.SECONDS));
        }
    }
}
