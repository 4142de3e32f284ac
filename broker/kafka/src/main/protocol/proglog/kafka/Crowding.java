package proglog.kafka;

import java.time.Duration;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;

/// Logs that a limit turns newcomers away, once a minute at most: their responses have no room for
/// the reason. Thread-safe.
final class Crowding {

    private static final Logger logger = LoggerFactory.getLogger(Crowding.class);
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private Deadline silence = Deadline.after(Duration.ZERO); // guarded by this

    synchronized ApiException rejection(Errors error, String reason) {
        if (silence.hasPassed()) {
            silence = Deadline.after(SILENCE);
            logger.warn("{}", reason);
        }
        return error.exception(reason);
    }
}
