package mylog.observability;

import java.time.Duration;
import java.util.function.LongSupplier;
import proglog.course.Log;
import proglog.course.observability.MonitoredLog;
import proglog.course.observability.WatchdogChecks;

/// Stage watchdog.
final class Stage6eTest extends WatchdogChecks {

    @Override
    protected MonitoredLog watch(Log log, Duration limit, LongSupplier nanoTime) {
        return new Watchdog(log, limit, nanoTime);
    }
}
