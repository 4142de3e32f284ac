package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.consensus.TestNode.get;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;

/// How every engine lets nodes catch up, and what it leaves behind when it is closed.
public interface CatchUpContract extends TestCluster.Engines {

    @Test
    default void aNodeThatWasStoppedCatchesUp(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            cluster.append("before");
            String name = cluster.follower().node().name();
            cluster.stop(name);
            append(cluster, 0, 300);

            cluster.start(name);

            assertThat(cluster.agreeOn("text 299")).hasSize(301);
        }
    }

    @Test
    default void aNodeThatWasStoppedDuringSnapshotsCatchesUp(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.in(folder, this, CatchUpContract::withSmallFiles)) {
            cluster.found("a", "b", "c");
            cluster.append("before");
            String name = cluster.follower().node().name();
            cluster.stop(name);
            snapshots(cluster);

            TestNode late = cluster.start(name);

            cluster.append("last");
            assertThat(cluster.agreeOn("last")).hasSize(602);
            assertThat(late.machine().applied()).isEqualTo(cluster.leader().machine().applied());
        }
    }

    @Test
    default void anEmptyNodeCatchesUpFromASnapshot(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.in(folder, this, CatchUpContract::withSmallFiles)) {
            cluster.found("a");
            cluster.append("before");
            snapshots(cluster);
            TestNode b = cluster.start("b");

            cluster.addVoter(b.node());
            cluster.append("last");

            assertThat(cluster.agreeOn("last")).hasSize(602);
            assertThat(b.machine().restored()).isEqualTo(1);
            cluster.stop("b");
            TestNode again = cluster.start("b");
            Background.until(() -> again.machine().applied().size() == 602);
        }
    }

    @Test
    default void anEmptyNodeCatchesUpWhileTheLogGrows(@TempDir Path folder) {
        // After a failed attempt the leader takes the snapshot that it has held back. So each
        // attempt has its own cluster.
        AtomicInteger attempts = new AtomicInteger();
        LeaderCalls.repeat(
                () -> addWhileTheLogGrows(folder.resolve("attempt-" + attempts.incrementAndGet())));
    }

    private CompletableFuture<Void> addWhileTheLogGrows(Path folder) {
        try (TestCluster cluster = TestCluster.in(folder, this, CatchUpContract::withSmallFiles)) {
            cluster.found("a");
            snapshots(cluster);
            TestNode b = cluster.start("b");

            CompletableFuture<Void> added = cluster.leader().consensus().addVoter(b.node());
            // The leader holds back its snapshots only for a node that it has reached.
            Background.until(() -> added.isDone() || b.consensus().stats().term() > 0);
            for (int i = 0; !added.isDone(); i++) {
                cluster.append("more ".repeat(100) + i);
            }

            if (!added.isCompletedExceptionally()) {
                cluster.append("last");
                assertThat(cluster.agreeOn("last")).isNotEmpty();
                assertThat(b.machine().restored()).isEqualTo(1);
            }
            return added;
        }
    }

    @Test
    default void aSnapshotRestoresTheState(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a")) {
            append(cluster, 0, 100);
            get(cluster.leader().consensus().snapshot());
            cluster.append("behind it");
            List<String> before = cluster.leader().machine().applied();

            TestNode again = cluster.restart("a");

            assertThat(cluster.agreeOn("behind it")).isEqualTo(before);
            assertThat(again.machine().restored()).isEqualTo(1);
            assertThat(again.consensus().stats().snapshotIndex()).isPositive();
        }
    }

    @Test
    default void takesSnapshotsAsTheLogGrows(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.in(folder, this, CatchUpContract::withSmallFiles)) {
            cluster.found("a");
            append(cluster, 0, 300);

            Background.until(() -> cluster.leader().consensus().stats().snapshotIndex() > 0);
        }
    }

    @Test
    default void reportsItsStats(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            append(cluster, 0, 50);
            // On a busy machine another node may lead by now, and see the others answer later.
            List<ConsensusStats> seen = new ArrayList<>();
            Background.until(() -> {
                seen.add(cluster.leader().consensus().stats());
                List<Long> lags = List.copyOf(seen.getLast().lag().values());
                return lags.equals(List.of(0L, 0L))
                        && seen.getLast().appliedIndex() == seen.getLast().commitIndex();
            });

            assertThat(seen.getLast().role()).isEqualTo(ConsensusStats.Role.LEADER);
            assertThat(seen.getLast().term()).isPositive();
            assertThat(seen.getLast().appliedIndex()).isGreaterThan(49);
            assertThat(cluster.follower().consensus().stats().role())
                    .isEqualTo(ConsensusStats.Role.FOLLOWER);
        }
    }

    @Test
    default void leavesNoThreadAfterClosing(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a")) {
            cluster.append("what is shared by all in the process has been started");
            cluster.stop("a");
            Set<String> before = threads();
            for (int i = 0; i < 3; i++) {
                cluster.start("a");
                cluster.append("text " + i);
                TestNode a = cluster.node("a");
                a.close();
                a.close();
                cluster.stop("a");
            }

            Background.until(() -> threads().size() <= before.size());
        }
    }

    private static Set<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.getName().startsWith("grpc-"))
                .filter(thread -> !thread.getName().startsWith("ForkJoinPool"))
                .map(thread -> thread.threadId() + " " + thread.getName())
                .collect(Collectors.toSet());
    }

    private static ConsensusConfig withSmallFiles(ConsensusConfig config) {
        return config.withFiles(4 * 1024, 16 * 1024).withRetention(8 * 1024, config.retainAge());
    }

    private static void snapshots(TestCluster cluster) {
        for (int round = 0; round < 2; round++) {
            append(cluster, round * 300, 300);
            cluster.nodes().forEach(node -> get(node.consensus().snapshot()));
        }
    }

    private static void append(TestCluster cluster, int first, int count) {
        cluster.append(IntStream.range(first, first + count).mapToObj(i -> "text " + i).toList());
    }
}
