package proglog.torture;

/// The sizes that follow from the number of partitions of a run. Immutable.
record PartitionBudget(int partitions) {

    private static final int FEW = 240; // the usual sizes are enough for these
    private static final int OTHER_LOGS = 32;

    private int beyondFew() {
        return Math.max(0, partitions - FEW);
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
