package proglog.course.raft;

import static proglog.course.raft.RealNodes.leader;
import static proglog.course.raft.RealNodes.propose;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.StateMachine;
import proglog.course.Engines;
import proglog.course.Score;
import proglog.raft.RaftServer;

/// Stage membership: the voters change in the simulator and on real nodes, and elections get a
/// score.
public abstract class ClusterChecks extends RaftChecks {

    private static final String ADVICE =
            "Does a leader begin its term with a LogEntry.Blank, and apply it? Does it send to a"
                    + " new voter?";

    protected ClusterChecks(RaftServer.Factory factory) {
        super("membership", factory);
    }

    /// Keeps the commands that it has applied.
    private record Commands(List<String> applied) implements StateMachine<Long> {

        @Override
        public Long apply(long index, Bytes command) {
            applied.add(command.toUtf8());
            return index;
        }

        @Override
        public void snapshot(OutputStream target) {
            throw new IllegalStateException("this Raft takes no snapshots");
        }

        @Override
        public void restore(InputStream source) {
            throw new IllegalStateException("this Raft takes no snapshots");
        }
    }

    @Test
    void growsFromOneRealNodeToThree(@TempDir Path folder) throws IOException {
        requireNoEarlierFailure();
        List<ClusterNode> nodes = Engines.localNodes("a", "b", "c");
        var real = new RealNodes(factory, folder, ADVICE);
        try (var a =
                        real.start(
                                real.newNode(nodes.get(0), nodes.subList(0, 1)),
                                new Commands(new ArrayList<>()));
                var b =
                        real.start(
                                real.newNode(nodes.get(1), List.of()),
                                new Commands(new ArrayList<>()))) {
            List<Consensus<Long>> two = List.of(a, b);
            real.step(
                    "`a` founds the cluster, and commits red",
                    () -> propose(two, Bytes.utf8("red")));
            real.step("`b` becomes a voter", () -> leader(two).addVoter(nodes.get(1)));
            real.step("the leader hands over to `b`", () -> leader(two).transferLeadership("b"));
            real.step("the new leader commits blue", () -> propose(two, Bytes.utf8("blue")));
            joinAndStop(real, two, nodes.get(2));
            real.step("`c` has stopped, and is removed", () -> leader(two).removeVoter("c"));
        }
    }

    private static void joinAndStop(RealNodes real, List<Consensus<Long>> others, ClusterNode self)
            throws IOException {
        List<String> applied = new CopyOnWriteArrayList<>();
        try (var c = real.start(real.newNode(self, List.of()), new Commands(applied))) {
            List<Consensus<Long>> all = List.of(others.get(0), others.get(1), c);
            real.step("`c` becomes a voter, with an empty log", () -> leader(all).addVoter(self));
            real.step("`c` waits at a barrier", c::barrier);
            if (!applied.stream().distinct().toList().equals(List.of("red", "blue"))) {
                throw real.story(
                        "`c` has applied " + applied + ".", "Apply every entry, in order.");
            }
        }
    }

    @Test
    @Tag("score")
    void measuresTheTimeToElect(TestReporter reporter) {
        requireNoEarlierFailure();
        new Score("time to elect a new leader", "ticks", 28)
                .report(reporter, simulator.ticksToElect());
    }
}
