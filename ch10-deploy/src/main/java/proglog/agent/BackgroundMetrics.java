package proglog.agent;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongCounter;
import proglog.background.BackgroundFailures;

/// Exports the counts of [BackgroundFailures].
final class BackgroundMetrics {

    private static final AttributeKey<String> TASK = AttributeKey.stringKey("task");

    private BackgroundMetrics() {}

    /// Registers the counter, until the result is closed.
    static ObservableLongCounter show(Meter meter) {
        return meter.counterBuilder("proglog.background.failures")
                .setUnit("{failure}")
                .setDescription("Unexpected failures of background tasks")
                .buildWithCallback(counter ->
                        BackgroundFailures.counts()
                                .forEach((task, count) ->
                                        counter.record(count, Attributes.of(TASK, task))));
    }
}
