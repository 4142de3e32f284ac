package proglog.topics;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import proglog.topics.catalogue.DiskSpace;

/// One measurement of a node, by which each [Warning] is judged.
///
/// @param cpuWait see [CpuWait]
/// @param failedLogins within the last five minutes
/// @param lacksZone whether the node has no zone, although another node has one
/// @param reachFaults what [ReachCheck] has found
/// @param heldUntil the end of the hold on deletion by age, if there is one
record Vitals(
        Disk disk,
        List<Usage> limits,
        Duration cpuWait,
        long failedLogins,
        boolean lacksZone,
        List<String> reachFaults,
        Optional<Instant> heldUntil) {

    /// @param room the bytes that appends may still take
    /// @param timeLeft until there is no room; empty unless the room shrinks steadily
    record Disk(long room, long size, Optional<Duration> timeLeft) {

        boolean isFull() {
            return room < DiskSpace.LEAST_BYTES;
        }
    }

    /// How much of a shared limit is used. Where each holder has a limit or a share of its own, the
    /// fullest holder counts.
    ///
    /// @param topic that holder, if it is a topic or a partition of one; otherwise empty
    record Usage(String limit, String topic, double fraction) {

        Usage(String limit, long used, long max) {
            this(limit, "", (double) used / Math.max(1, max));
        }

        // Eviction of transactional ids goes down to seven eighths, which must not end the warning.
        // The rule of ProglogLimitNear repeats this number, to name the limit.
        boolean isNear() {
            return fraction >= 0.85;
        }
    }
}
