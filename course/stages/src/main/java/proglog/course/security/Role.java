package proglog.course.security;

/// What the holder of a certificate may be.
public enum Role {
    /// Accepts connections.
    SERVER,
    /// Opens connections.
    CLIENT,
    /// A node of a cluster, which does both.
    PEER
}
