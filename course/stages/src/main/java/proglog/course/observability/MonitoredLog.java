package proglog.course.observability;

import java.util.Optional;
import proglog.course.Log;

/// A log that can say whether it works. For many threads.
public interface MonitoredLog extends Log {

    /// Why the log is unhealthy, in words for an operator; empty if it is healthy. Never waits.
    Optional<String> problem();
}
