package proglog.consensus;

import java.net.InetSocketAddress;
import proglog.discovery.MembershipConfig;

/// The configuration of a node of a cluster. Immutable.
///
/// @param clusterId nodes with another cluster id are rejected
/// @param consensus the node's name, addresses and engine options
/// @param engine the Raft implementation
/// @param membership how it finds the other nodes
/// @param raftBind where it listens for other nodes
/// @param expected how many nodes must be there at least before it bootstraps a cluster; it waits
///   for all its seeds in any case
/// @param leavesOnStop whether it leaves the cluster when it is stopped, and so is no longer a
///   voter
public record NodeConfig(
        String clusterId,
        ConsensusConfig consensus,
        EngineKind engine,
        MembershipConfig membership,
        InetSocketAddress raftBind,
        int expected,
        boolean leavesOnStop) {

    /// A node that bootstraps a cluster, if it may, once its seeds respond.
    public NodeConfig(
            String clusterId,
            ConsensusConfig consensus,
            EngineKind engine,
            MembershipConfig membership,
            InetSocketAddress raftBind,
            boolean leavesOnStop) {
        this(clusterId, consensus, engine, membership, raftBind, 1, leavesOnStop);
    }

    /// The node's name and addresses.
    public ClusterNode self() {
        return consensus.self();
    }

    /// Whether the node may bootstrap a cluster if there is none yet.
    public boolean mayBegin() {
        return !consensus.founders().isEmpty();
    }
}
