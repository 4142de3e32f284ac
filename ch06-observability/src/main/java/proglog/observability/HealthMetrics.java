package proglog.observability;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;

/// Exports the result of each health check, so that an alert can name the one that fails.
public final class HealthMetrics {

    private static final AttributeKey<String> CHECK = AttributeKey.stringKey("proglog.check");

    private HealthMetrics() {}

    /// Runs the checks whenever `telemetry` is exported or scraped, which waits for them. Run the
    /// result to stop.
    public static Runnable show(Health health, Telemetry telemetry) {
        return Series.HEALTH.gauge(telemetry.meter(), shown -> observe(health, shown));
    }

    private static void observe(Health health, ObservableLongMeasurement shown) {
        for (HealthReport.Finding check : health.ready().checks()) {
            shown.record(check.holds() ? 1 : 0, Attributes.of(CHECK, check.name()));
        }
    }
}
