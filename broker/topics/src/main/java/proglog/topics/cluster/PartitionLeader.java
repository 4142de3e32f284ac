package proglog.topics.cluster;

/// The node that leads a partition, and its term.
public record PartitionLeader(String name, long term) {}
