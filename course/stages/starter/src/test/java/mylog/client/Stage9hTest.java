package mylog.client;

import mylog.consensus.LogMachine;
import mylog.consensus.ReplicatedLog;
import proglog.course.client.ReadingChecks;
import proglog.course.client.Wiring;

/// Stage fresh-reads.
final class Stage9hTest extends ReadingChecks {

    @Override
    protected Wiring server() {
        return (local, engine) -> {
            var raft = engine.apply(new ProducerMachine(new LogMachine(local)));
            return new ClusterService(raft, new ReplicatedLog(raft, local));
        };
    }
}
