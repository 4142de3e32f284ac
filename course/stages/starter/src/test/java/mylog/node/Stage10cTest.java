package mylog.node;

import java.io.IOException;
import mylog.client.ClusterClient;
import proglog.consensus.EngineKind;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.NodeConfig;
import proglog.course.RunningNode;
import proglog.course.node.StoppingChecks;

/// Stage failover.
final class Stage10cTest extends StoppingChecks {

    @Override
    protected RunningNode start(NodeConfig config) throws IOException {
        return Node.start(config);
    }

    @Override
    protected Client client(ClientConfig config) {
        return new ClusterClient(config);
    }

    @Override
    protected Class<?> main() {
        return Main.class;
    }

    /// Your Raft. Write `JRAFT` here to use SOFAJRaft.
    @Override
    protected EngineKind engine() {
        return EngineKind.COURSE;
    }
}
