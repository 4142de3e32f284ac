package mylog.node;

import java.io.IOException;
import proglog.course.NodeConfig;
import proglog.course.node.PodConfig;
import proglog.course.node.ProbedNode;
import proglog.course.node.SecureChecks;

/// Stage secure-node.
final class Stage10dTest extends SecureChecks {

    @Override
    protected ProbedNode start(NodeConfig config, PodConfig pod) throws IOException {
        return SecureNode.start(config, pod);
    }
}
