package mylog.node;

import java.io.IOException;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;
import proglog.course.node.WiringChecks;

/// Stage node.
final class Stage10aTest extends WiringChecks {

    @Override
    protected RunningNode start(NodeConfig config) throws IOException {
        return Node.start(config);
    }
}
