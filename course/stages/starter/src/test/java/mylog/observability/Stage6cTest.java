package mylog.observability;

import io.opentelemetry.api.OpenTelemetry;
import proglog.course.Log;
import proglog.course.observability.SpanChecks;

/// Stage traces.
final class Stage6cTest extends SpanChecks {

    @Override
    protected Log observe(Log log, OpenTelemetry telemetry) {
        return new ObservedLog(log, telemetry);
    }
}
