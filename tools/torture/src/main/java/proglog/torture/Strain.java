package proglog.torture;

import java.time.Duration;
import java.util.Optional;

/// What a run puts on the nodes beside its clients and faults. Immutable.
///
/// @param idlePartitions the partitions of the topic of [IdlePartitions]; 0 leaves it out
/// @param busyPerCore the processes of [BusyCores] for each core
/// @param probeLimit the elapsed time in which a readiness probe must respond, if there is one
record Strain(int idlePartitions, int busyPerCore, Optional<Duration> probeLimit) {

    static final Strain NONE = new Strain(0, 0, Optional.empty());

    private static final int MAX_BUSY_PER_CORE = 16;

    Strain {
        if (idlePartitions < 0 || idlePartitions > RecoveryGoal.MAX_PARTITIONS) {
            throw new IllegalArgumentException(
                    "--idle-partitions is %s, must be from 0 to %s"
                            .formatted(idlePartitions, RecoveryGoal.MAX_PARTITIONS));
        }
        if (busyPerCore < 0 || busyPerCore > MAX_BUSY_PER_CORE) {
            throw new IllegalArgumentException(
                    "--busy-cores is %s, must be from 0 to %s"
                            .formatted(busyPerCore, MAX_BUSY_PER_CORE));
        }
        RecoveryGoal.requirePositive("--probe-within", probeLimit);
    }
}
