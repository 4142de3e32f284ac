package mylog.observability;

import io.opentelemetry.api.OpenTelemetry;
import proglog.course.Log;
import proglog.course.observability.HistogramChecks;

/// Stage histograms.
final class Stage6bTest extends HistogramChecks {

    @Override
    protected Log observe(Log log, OpenTelemetry telemetry) {
        return new ObservedLog(log, telemetry);
    }
}
