package proglog.course.node;

import java.io.IOException;
import proglog.consensus.Consensus;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;

/// A node that answers probes. For many threads.
public interface ProbedNode extends RunningNode {

    /// Starts nodes, as [RunningNode.Starter] does.
    interface Starter {
        ProbedNode start(NodeConfig config, PodConfig pod) throws IOException;
    }

    /// The Raft that the node has started.
    Consensus<Long> raft();

    /// False only if a restart would help.
    boolean isLive();

    /// Whether the node votes, has caught up, and is not stopping.
    boolean isReady() throws InterruptedException;
}
