package proglog.observability;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.MemoryMode;
import io.opentelemetry.sdk.metrics.Aggregation;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the first failed export to a collector, and the first that succeeds again. Thread-safe.
final class ExportFailureLog {

    private static final Logger logger = LoggerFactory.getLogger(ExportFailureLog.class);

    private final String signal;
    private final String endpoint;
    private final AtomicBoolean isFailing = new AtomicBoolean();

    /// @param signal what is exported: spans or metrics
    ExportFailureLog(String signal, String endpoint) {
        this.signal = signal;
        this.endpoint = endpoint;
    }

    /// An exporter of spans to `endpoint` that logs its failures here.
    static SpanExporter watch(SpanExporter exporter, String endpoint) {
        return new WatchedSpanExporter(exporter, new ExportFailureLog("spans", endpoint));
    }

    /// An exporter of metrics to `endpoint` that logs its failures here.
    static MetricExporter watch(MetricExporter exporter, String endpoint) {
        return new WatchedMetricExporter(exporter, new ExportFailureLog("metrics", endpoint));
    }

    CompletableResultCode watch(CompletableResultCode export) {
        return export.whenComplete(() -> {
            if (export.isSuccess()) {
                succeeded();
            } else {
                failed(export.getFailureThrowable());
            }
        });
    }

    private void succeeded() {
        if (isFailing.compareAndSet(true, false)) {
            logger.info("{} are sent to {} again", signal, endpoint);
        }
    }

    private void failed(@Nullable Throwable cause) {
        if (isFailing.compareAndSet(false, true)) {
            logger.warn(
                    "{} cannot be sent to {}{}: some are lost until the collector responds",
                    signal,
                    endpoint,
                    cause == null ? "" : " (" + cause + ")");
        }
    }

    private record WatchedSpanExporter(SpanExporter exporter, ExportFailureLog failures)
            implements SpanExporter {

        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            return failures.watch(exporter.export(spans));
        }

        @Override
        public CompletableResultCode flush() {
            return exporter.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return exporter.shutdown();
        }
    }

    private record WatchedMetricExporter(MetricExporter exporter, ExportFailureLog failures)
            implements MetricExporter {

        @Override
        public CompletableResultCode export(Collection<MetricData> metrics) {
            return failures.watch(exporter.export(metrics));
        }

        @Override
        public AggregationTemporality getAggregationTemporality(InstrumentType type) {
            return exporter.getAggregationTemporality(type);
        }

        @Override
        public Aggregation getDefaultAggregation(InstrumentType type) {
            return exporter.getDefaultAggregation(type);
        }

        @Override
        public MemoryMode getMemoryMode() {
            return exporter.getMemoryMode();
        }

        @Override
        public CompletableResultCode flush() {
            return exporter.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return exporter.shutdown();
        }
    }
}
