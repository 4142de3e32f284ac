package proglog.discovery;

/// Whether a member is in the cluster.
enum MemberStatus {
    /// The member responds.
    ALIVE,
    /// Neither this node nor the others that it asked get a response.
    FAILED,
    /// It said that it leaves.
    LEFT
}
