package proglog.discovery;

/// To which of several clusters with one name a member belongs. Restores and recoveries make such
/// clusters, and a node that has no data yet chooses among those that it meets. Thread-safe.
public interface ClusterChoice {

    /// The id that the member has now, in place of [MembershipConfig#clusterId].
    String clusterId();

    /// Hears the id of a node that is about to connect, and may adopt it. Returns whether that
    /// node's cluster has the same name. It must not block.
    boolean meet(String otherId);
}
