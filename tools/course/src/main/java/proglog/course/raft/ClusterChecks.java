package proglog.course.raft;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import proglog.course.Score;
import proglog.raft.RaftServer;

/// Stage membership: the voters change in the simulator, which also scores the elections.
public abstract class ClusterChecks extends RaftChecks {

    protected ClusterChecks(RaftServer.Factory factory) {
        super("membership", factory);
    }

    @Test
    @Tag("score")
    void measuresTheTimeToElect(TestReporter reporter) {
        requireNoEarlierFailure();
        new Score("time to elect a new leader", "ticks", 28)
                .report(reporter, simulator.ticksToElect());
    }
}
