package proglog.consensus;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import proglog.observability.Telemetry;

/// The configuration of a [ReplicatedLog], besides its engine. Immutable.
///
/// @param self this node
/// @param copies where records are stored if the engine does not lend its log
/// @param clock gives records their times, on the leader
/// @param patience how long an append or a linearizable read waits for a leader and a majority
/// @param maxValueBytes the size of the largest accepted value
/// @param telemetry continues the traces of appends
public record ReplicatedLogConfig(
        ClusterNode self,
        Path copies,
        InstantSource clock,
        Duration patience,
        int maxValueBytes,
        Telemetry telemetry) {

    private static final int MAX_VALUE_BYTES = 16 * 1024 * 1024;

    /// Rejects invalid values.
    public ReplicatedLogConfig {
        if (!patience.isPositive()) {
            throw new IllegalArgumentException("patience is " + patience + ", must be more than 0");
        }
        if (maxValueBytes < 0 || maxValueBytes > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException(
                    "maxValueBytes is %s, must be from 0 to 16 MiB".formatted(maxValueBytes));
        }
    }

    /// The defaults: the system clock, ten seconds of patience, values up to 16 MiB, no telemetry.
    public static ReplicatedLogConfig of(ClusterNode self, Path directory) {
        return new ReplicatedLogConfig(
                self,
                directory.resolve("records"),
                InstantSource.system(),
                Duration.ofSeconds(10),
                MAX_VALUE_BYTES,
                Telemetry.off());
    }

    /// The same with this clock.
    public ReplicatedLogConfig withClock(InstantSource clock) {
        return new ReplicatedLogConfig(self, copies, clock, patience, maxValueBytes, telemetry);
    }

    /// The same with this patience.
    public ReplicatedLogConfig withPatience(Duration patience) {
        return new ReplicatedLogConfig(self, copies, clock, patience, maxValueBytes, telemetry);
    }

    /// The same with this telemetry, which the caller closes after the log.
    public ReplicatedLogConfig withTelemetry(Telemetry telemetry) {
        return new ReplicatedLogConfig(self, copies, clock, patience, maxValueBytes, telemetry);
    }
}
