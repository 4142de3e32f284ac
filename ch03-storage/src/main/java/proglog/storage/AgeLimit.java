package proglog.storage;

import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.background.BackgroundThread;

/// Deletes records when they have become too old, on a thread of its own: there may be no later
/// append that would do it.
public final class AgeLimit {

    private static final Logger logger = LoggerFactory.getLogger(AgeLimit.class);

    /// A segment takes records for this part of their age.
    private static final int PARTS = 10;

    private static final Duration SHORTEST_PERIOD = Duration.ofSeconds(1);
    private static final Duration LONGEST_PERIOD = Duration.ofMinutes(1);

    private AgeLimit() {}

    /// Runs `expire` now and then until the thread is closed. Empty if records are kept for ever.
    static Optional<BackgroundThread> start(SegmentedLogConfig config, Runnable expire) {
        return config.retainAge().equals(SegmentedLogConfig.FOREVER)
                ? Optional.empty()
                : Optional.of(
                        BackgroundThread.repeat(
                                "log-age", period(config.retainAge()), () -> run(expire)));
    }

    /// How long a segment takes records that are deleted at this `age`. Segments are deleted as a
    /// whole, so their first records have to wait for the last ones.
    public static Duration mostOfOneSegment(Duration age) {
        return age.dividedBy(PARTS);
    }

    /// How often to look for records that are deleted at this `age`.
    public static Duration period(Duration age) {
        Duration part = mostOfOneSegment(age);
        Duration least = part.compareTo(SHORTEST_PERIOD) < 0 ? SHORTEST_PERIOD : part;
        return least.compareTo(LONGEST_PERIOD) > 0 ? LONGEST_PERIOD : least;
    }

    private static void run(Runnable expire) {
        try {
            expire.run();
        } catch (CommitLogException e) {
            logger.warn("old records could not be deleted, retrying: {}", e.getMessage());
        }
    }
}
