package proglog.consensus;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Lets a [LogExtension] lengthen the time for which a log keeps positions and producers.
/// Thread-safe.
final class AgeLimits {

    private volatile Optional<LogExtension> extension = Optional.empty(); // written by use

    void use(LogExtension owner) {
        extension = Optional.of(owner);
    }

    /// The limit that is in force for `age`, in a log whose last append is of the time `endNanos`.
    Duration of(Duration age, long endNanos) {
        return extension
                .map(owner -> owner.ageLimit(age, TimeUnit.NANOSECONDS.toMillis(endNanos)))
                .orElse(age);
    }
}
