package mylog.node;

import java.io.IOException;
import proglog.course.NodeConfig;
import proglog.course.node.PodConfig;
import proglog.course.node.ProbeChecks;
import proglog.course.node.ProbedNode;

/// Stage health.
final class Stage10lTest extends ProbeChecks {

    @Override
    protected ProbedNode start(NodeConfig config, PodConfig pod) throws IOException {
        return SecureNode.start(config, pod);
    }
}
