package mylog.client;

import mylog.consensus.LogMachine;
import mylog.consensus.ReplicatedLog;
import proglog.course.client.Failover;

/// `./learn run 9`: your client and three of your servers, whose leaders die.
final class Main {

    void main() throws Exception {
        Failover.show(
                ClusterClient::new,
                (local, engine) -> {
                    var raft = engine.apply(new ProducerMachine(new LogMachine(local)));
                    return new ClusterService(raft, new ReplicatedLog(raft, local));
                });
    }
}
