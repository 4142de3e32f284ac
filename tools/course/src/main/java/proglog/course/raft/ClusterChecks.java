package proglog.course.raft;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import proglog.Bytes;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.StateMachine;
import proglog.course.Engines;
import proglog.course.Score;
import proglog.course.Story;
import proglog.raft.RaftServer;

/// Stage 8v: the voters change, in the simulator and on real nodes.
public abstract class ClusterChecks extends RaftChecks {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(20);

    protected ClusterChecks(RaftServer.Factory factory) {
        super("8v", factory);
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
        List<String> steps = new ArrayList<>();
        try (var a = start(nodes.get(0), nodes.subList(0, 1), folder, new ArrayList<>());
                var b = start(nodes.get(1), List.of(), folder, new ArrayList<>())) {
            List<Consensus<Long>> two = List.of(a, b);
            step(steps, "a founds the cluster, and commits red", () -> propose(two, "red"));
            step(steps, "b becomes a voter", () -> leader(two).addVoter(nodes.get(1)));
            step(steps, "the leader hands over to b", () -> leader(two).transferLeadership("b"));
            step(steps, "the new leader commits blue", () -> propose(two, "blue"));
            joinAndStop(steps, two, nodes.get(2), folder);
            step(steps, "c loses its disk, and is removed", () -> leader(two).removeVoter("c"));
            joinAndStop(steps, two, nodes.get(2), folder);
        }
    }

    private void joinAndStop(
            List<String> steps, List<Consensus<Long>> others, ClusterNode self, Path folder)
            throws IOException {
        List<String> applied = new CopyOnWriteArrayList<>();
        try (var c = start(self, List.of(), folder, applied)) {
            List<Consensus<Long>> all = List.of(others.get(0), others.get(1), c);
            step(steps, "c becomes a voter, with an empty log", () -> leader(all).addVoter(self));
            step(steps, "c waits at a barrier", c::barrier);
            if (!applied.stream().distinct().toList().equals(List.of("red", "blue"))) {
                throw new Story(
                        "c has applied " + applied + ".", steps, "Apply every entry, in order.");
            }
        }
    }

    private Consensus<Long> start(
            ClusterNode self, List<ClusterNode> founders, Path folder, List<String> applied)
            throws IOException {
        Path disk = Files.createTempDirectory(folder, self.name());
        var config = ConsensusConfig.of(self, disk).withFounders(founders);
        Path certs = Engines.certificates(folder.resolve("certs"));
        return Engines.start(factory, config, certs, new Commands(applied));
    }

    private static Consensus<Long> leader(List<Consensus<Long>> all) {
        return all.stream().filter(node -> node.leadership().isSelf()).findAny().orElseThrow();
    }

    private static Future<Long> propose(List<Consensus<Long>> all, String command) {
        Consensus<Long> leader = leader(all);
        return leader.propose(leader.leadership().term(), Bytes.utf8(command));
    }

    // On a busy machine an election may come between any two steps, so each is tried again.
    private static void step(List<String> steps, String what, Callable<Future<?>> call) {
        steps.add(what);
        if (!Deadline.after(LIMIT).poll(POLL, () -> succeeds(call))) {
            throw new Story(
                    "On real nodes, the last step does not end within %s s."
                            .formatted(LIMIT.toSeconds()),
                    steps,
                    "Does a leader begin its term with a LogEntry.Blank, and apply it? Does it send"
                            + " to a new voter, and forget the indexes of a removed one?");
        }
    }

    private static boolean succeeds(Callable<Future<?>> call) {
        try {
            call.call().get(LIMIT.toSeconds(), SECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (Exception _) {
            return false;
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
