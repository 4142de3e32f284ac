package mylog.node;

import io.opentelemetry.api.OpenTelemetry;
import mylog.client.ClusterClient;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.NodeConfig;
import proglog.course.node.TraceChecks;

/// Stage cluster-trace.
final class Stage10nTest extends TraceChecks {

    @Override
    protected NodeConfig.Engine around(NodeConfig.Engine engine, OpenTelemetry telemetry) {
        return TracedRaft.around(engine, telemetry);
    }

    @Override
    protected Client client(ClientConfig config) {
        return new ClusterClient(config);
    }
}
