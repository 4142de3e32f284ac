package proglog.topics.placement;

import java.util.List;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Rejection;

/// What an operator can do about a placement that fails. The node of `proglog dev` has no file of
/// settings, and no other node can join it.
final class Advice {

    private static final String DEV_NODE = "dev-1";

    private Advice() {}

    /// For a cluster of `nodes` that has reached `max-log-copies`.
    static String forRoom(List<ClusterNode> nodes) {
        return isDev(nodes)
                ? "delete a topic, or start proglog dev with a larger heap or a higher"
                        + " PROGLOG_MAX_LOG_COPIES"
                : "delete a topic, add nodes, or raise max-log-copies, which by default follows"
                        + " from the heap, and restart the nodes";
    }

    /// Rejects the move of a replica if the cluster of `nodes` can never have another node.
    static void requireOtherNodes(List<ClusterNode> nodes) {
        if (isDev(nodes)) {
            throw Rejection.failedPrecondition(
                    "proglog dev is a single node, so no replica can move; to take the data to a"
                            + " cluster, use proglog backup");
        }
    }

    private static boolean isDev(List<ClusterNode> nodes) {
        return nodes.size() == 1 && nodes.getFirst().name().equals(DEV_NODE);
    }
}
