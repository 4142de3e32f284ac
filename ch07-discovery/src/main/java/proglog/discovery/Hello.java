package proglog.discovery;

/// The first frame on a connection, in both directions. It says which node this is.
///
/// @param name unique in the cluster
/// @param address where it listens for gossip: host:port
/// @param startId see [StartId]
record Hello(String clusterId, String name, String address, String startId) implements PeerFrame {}
