package proglog.torture;

import java.time.Duration;

/// The sizes and time limits that follow from the number of partitions of a run. Immutable.
///
/// @param busyPerCore the processes of [BusyCores], which leave the nodes only a part of each core
record PartitionBudget(int partitions, int busyPerCore) {

    private static final int FEW = 240; // the usual sizes and limits are enough for these
    private static final int OTHER_LOGS = 32;
    private static final Duration EACH = Duration.ofMillis(400);

    private int beyondFew() {
        return Math.max(0, partitions - FEW);
    }

    /// The limit for work that touches every partition, such as filling an empty disk. The limits
    /// on the progress of clients do not grow.
    Duration extend(Duration limit) {
        return limit.plus(EACH.multipliedBy(beyondFew())).multipliedBy(1 + busyPerCore);
    }

    /// The nodes' `max-log-copies`.
    int replicaLimit() {
        return Math.max(FEW, partitions) + OTHER_LOGS;
    }

    int heapMebibytes() {
        return beyondFew() == 0 ? 256 : Math.max(1024, partitions / 2);
    }

    int diskMebibytes() {
        return 1024 + 2 * beyondFew();
    }
}
