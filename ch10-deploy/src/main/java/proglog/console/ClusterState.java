package proglog.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/// The state shown on the page, as seen by this node. Immutable.
///
/// @param self this node's name
/// @param cluster the cluster's id
/// @param now this node's time, in milliseconds since 1970
/// @param term the highest term known to any node
/// @param leader the leader of that term, or empty
/// @param nodes the voters and this node, by name
/// @param leadershipChanges the last changes of leader, the newest last; `reigns` in JSON
/// @param records the last records on this node, the newest first
record ClusterState(
        String self,
        String cluster,
        long now,
        long term,
        String leader,
        List<Node> nodes,
        @JsonProperty("reigns") List<LeadershipChange> leadershipChanges,
        List<RecordView> records) {

    /// A node of the cluster.
    ///
    /// @param name the node's name
    /// @param rpc its address for clients: host:port
    /// @param isReached whether it responded to the last request
    /// @param hasVote whether it is a voter
    /// @param lag how many log entries it is behind: as reported by the leader, or, if that is
    ///   unknown, compared with its last known status; -1 if there is none
    /// @param status its last known status; empty if it never responded
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    record Node(
            String name,
            String rpc,
            boolean isReached,
            boolean hasVote,
            long lag,
            Optional<NodeStatus> status) {}
}
