package mylog.client;

import mylog.consensus.LogMachine;
import mylog.consensus.ReplicatedLog;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.client.RepeatingChecks;
import proglog.course.client.Wiring;

/// Stage retries.
final class Stage9cTest extends RepeatingChecks {

    @Override
    protected Client client(ClientConfig config) {
        return new ClusterClient(config);
    }

    @Override
    protected Wiring server() {
        return (local, engine) -> {
            var raft = engine.apply(new ProducerMachine(new LogMachine(local)));
            return new ClusterService(raft, new ReplicatedLog(raft, local));
        };
    }
}
