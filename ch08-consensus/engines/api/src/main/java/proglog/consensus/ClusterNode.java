package proglog.consensus;

/// A voter, or a node that is to become one. Immutable.
///
/// @param name unique in the cluster, and the same after a restart
/// @param raftAddress host:port for other nodes
/// @param rpcAddress host:port for clients
public record ClusterNode(String name, String raftAddress, String rpcAddress) {}
