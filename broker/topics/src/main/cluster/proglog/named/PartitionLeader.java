package proglog.named;

/// The node that leads a partition, and its term.
record PartitionLeader(String name, long term) {}
