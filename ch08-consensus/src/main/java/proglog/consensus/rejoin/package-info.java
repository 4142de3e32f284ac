/// How a node with an empty disk becomes a voter again, or bootstraps a cluster. Start with
/// [Rejoin], which has a diagram.
///
/// The [Fence] rejects Raft's calls while [RejoinClient] asks the members, until the leader's
/// [RejoinService] has removed the node from the voters. [BootstrapCheck] decides whether the node
/// may begin a cluster instead, and [NodeIdentity] which cluster it follows after a restore.
///
/// **Invariants.**
///
/// - A node with an empty disk grants no vote and acknowledges no entry until its former vote is
///   removed. Otherwise it could vote twice in a term, or elect a leader that lacks an acknowledged
///   record.
/// - A node bootstraps only if every node that it is to join reports that it has no cluster. A
///   silent node may have one.
@NullMarked
package proglog.consensus.rejoin;

import org.jspecify.annotations.NullMarked;
