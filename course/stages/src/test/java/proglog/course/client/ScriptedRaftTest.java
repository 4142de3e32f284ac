package proglog.course.client;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import proglog.consensus.Consensus;
import proglog.consensus.StateMachine;
import proglog.course.RaftContract;
import proglog.v1.LogGrpc;

final class ScriptedRaftTest extends RaftContract {

    @SuppressWarnings("NullAway.Init") // the contract calls start before each test
    private ScriptedCluster cluster;

    @Override
    protected Consensus<Long> start(StateMachine<Long> machine, Path folder) throws IOException {
        cluster =
                ScriptedCluster.start((_, engine) -> {
                    var _ = engine.apply(machine);
                    return new LogGrpc.LogImplBase() {};
                });
        cluster.kill("b");
        cluster.kill("c");
        cluster.elect("a");
        return cluster.server("a").raft();
    }

    @Override
    protected void endTerm() {
        cluster.beginElection();
    }

    @AfterEach
    void stopTheServers() {
        cluster.close();
    }
}
