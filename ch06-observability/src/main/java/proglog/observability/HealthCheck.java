package proglog.observability;

import java.io.IOException;
import java.util.Optional;

/// A condition that must hold, such as that the log accepts appends.
@FunctionalInterface
public interface HealthCheck {

    /// Returns the problem, in words for an operator; empty if the check holds.
    ///
    /// It runs on a virtual thread, one run at a time, and is interrupted when it takes too long.
    /// If it throws an `IOException` or a log's exception, the message is the problem.
    Optional<String> problem() throws IOException, InterruptedException;
}
