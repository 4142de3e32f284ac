package mylog.node;

import java.io.IOException;
import java.util.Map;
import proglog.consensus.Consensus;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;
import proglog.course.node.JoiningChecks;

/// Stage three-nodes.
final class Stage10bTest extends JoiningChecks {

    @Override
    protected RunningNode start(NodeConfig config) throws IOException {
        return Node.start(config);
    }

    @Override
    protected void admit(Consensus<?> raft, Map<String, String> members) throws Exception {
        Admission.admit(raft, members);
    }
}
