package proglog.consensus;

import java.util.Optional;
import proglog.LogUnavailableException;

/// The called node does not lead, and has done nothing. Call the leader.
public final class NotLeaderException extends LogUnavailableException {

    private final Optional<ClusterNode> leader;

    /// @param node the called node
    /// @param leader the leader, if it is known
    public NotLeaderException(String node, Optional<ClusterNode> leader) {
        super(
                leader.map(one ->
                                "%s does not lead, %s at %s does"
                                        .formatted(node, one.name(), one.rpcAddress()))
                        .orElse(node + " does not lead, and knows of no leader"));
        this.leader = leader;
    }

    /// The leader, if it is known.
    public Optional<ClusterNode> leader() {
        return leader;
    }
}
