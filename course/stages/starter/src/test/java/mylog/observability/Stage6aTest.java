package mylog.observability;

import io.opentelemetry.api.OpenTelemetry;
import proglog.course.Log;
import proglog.course.observability.CounterChecks;

/// Stage counters.
final class Stage6aTest extends CounterChecks {

    @Override
    protected Log observe(Log log, OpenTelemetry telemetry) {
        return new ObservedLog(log, telemetry);
    }
}
