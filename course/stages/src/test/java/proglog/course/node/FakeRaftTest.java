package proglog.course.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.StateMachine;
import proglog.course.RaftContract;

final class FakeRaftTest extends RaftContract.WithChanges {

    private final FakeCluster cluster = new FakeCluster();
    private final List<FakeRaft> started = new ArrayList<>();

    @Override
    protected Consensus<Long> start(StateMachine<Long> machine, Path folder) {
        var a = new ClusterNode("a", "a:8402", "a:8400");
        cluster.addVoter(a);
        cluster.elect("a");
        return startOther(a, machine);
    }

    @Override
    protected Consensus<Long> startOther(ClusterNode self, StateMachine<Long> machine) {
        started.add(cluster.start(self, machine));
        return started.getLast();
    }

    @Override
    protected void stallOther() {
        var _ = started.getFirst().holdChanges();
        var _ = started.getFirst().holdMajority();
    }

    @Override
    protected void depose() {
        cluster.elect("no node");
    }
}
