package proglog.course.node;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What a node with an empty disk has learned by asking the other peers. Immutable.
///
/// @param peers the names of the cluster's first nodes, the same list on every node
/// @param empty the other peers that have answered that their disks are empty, too
/// @param voters of a running cluster, if a peer has answered with them after a barrier
public record Census(List<String> peers, Set<String> empty, Optional<Set<String>> voters) {

    /// What the node does next.
    public enum Step {
        /// Starts Raft as the only voter of a new cluster.
        FOUND,
        /// Starts Raft without voters, for the leader to add it.
        JOIN,
        /// Starts no Raft, and asks again.
        WAIT
    }
}
