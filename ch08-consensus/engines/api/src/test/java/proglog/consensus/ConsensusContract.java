package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.consensus.TestNode.failure;
import static proglog.consensus.TestNode.get;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;

/// What every engine does with commands.
public interface ConsensusContract extends TestCluster.Engines {

    @Test
    default void aSingleNodeCommitsByItself(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a")) {
            assertThat(get(cluster.leader().propose("one"))).isZero();
            assertThat(get(cluster.leader().propose("two"))).isEqualTo(1);

            assertThat(cluster.leader().machine().applied()).containsExactly("one", "two");
        }
    }

    @Test
    default void allNodesApplyTheSameCommandsInTheSameOrder(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            List<String> texts = IntStream.range(0, 200).mapToObj(i -> "text " + i).toList();

            List<Integer> places = proposeInOneTerm(cluster, texts);

            int first = places.getFirst();
            List<String> applied = cluster.agreeOn(texts.getLast());
            assertThat(places).isEqualTo(IntStream.range(first, applied.size()).boxed().toList());
            assertThat(applied.subList(first, applied.size())).isEqualTo(texts);
        }
    }

    // All at once. Raft may hold an election at any time, and nothing else may fail a proposal.
    private static List<Integer> proposeInOneTerm(TestCluster cluster, List<String> texts) {
        while (true) {
            Leadership leadership = cluster.leadership();
            long term = leadership.term();
            TestNode leader = cluster.node(leadership.leader().orElseThrow().name());
            List<CompletableFuture<Integer>> results =
                    texts.stream()
                            .map(text -> leader.consensus().propose(term, Bytes.utf8(text)))
                            .toList();
            if (results.stream()
                    .allMatch(result -> get(result.handle((_, failure) -> failure == null)))) {
                return results.stream().map(TestNode::get).toList();
            }
            Background.until(() -> cluster.leadership().term() > term);
        }
    }

    @Test
    default void onlyTheLeaderAcceptsCommands(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            TestNode leader = cluster.leader();
            TestNode follower = cluster.follower();
            Background.until(() -> follower.consensus().leadership().leader().isPresent());

            Throwable refusal = failure(follower.propose("nothing"));

            assertThat(refusal)
                    .isInstanceOf(NotLeaderException.class)
                    .hasMessage(
                            "%s is not the leader; the leader is %s at %s",
                            follower.node().name(),
                            leader.node().name(),
                            leader.node().rpcAddress());
            assertThat(((NotLeaderException) refusal).leader()).contains(leader.node());
        }
    }

    @Test
    default void refusesACommandForAnEarlierTerm(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a")) {
            TestNode leader = cluster.leader();
            long term = leader.consensus().leadership().term();

            assertThat(failure(leader.consensus().propose(term - 1, Bytes.utf8("late"))))
                    .isInstanceOf(NotLeaderException.class);

            get(leader.propose("in time"));
            assertThat(leader.machine().applied()).containsExactly("in time");
        }
    }

    @Test
    default void losesNothingWhenItsLeaderStops(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            List<String> acknowledged = new ArrayList<>();
            for (int round = 0; round < 2; round++) {
                for (int i = 0; i < 20; i++) {
                    String text = "round %s, text %s".formatted(round, i);
                    cluster.append(text);
                    acknowledged.add(text);
                }
                cluster.restart(cluster.leader().node().name());
            }

            cluster.append("last");

            acknowledged.add("last");
            assertThat(cluster.agreeOn("last")).isEqualTo(acknowledged);
        }
    }

    @Test
    default void losesNothingWhenAllNodesRestart(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            cluster.append("before");
            List.of("a", "b", "c").forEach(cluster::stop);
            List.of("a", "b", "c").forEach(cluster::start);

            cluster.append("after");

            assertThat(cluster.agreeOn("after")).containsExactly("before", "after");
        }
    }

    @Test
    @Tag("long")
    default void anIsolatedLeaderAcknowledgesNothing(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            cluster.append("before");
            TestNode leader = cluster.leader();
            cluster.nodes().stream()
                    .filter(node -> !node.equals(leader))
                    .forEach(node -> cluster.stop(node.node().name()));

            CompletableFuture<Integer> alone = leader.propose("alone");
            CompletableFuture<Void> barrier = leader.consensus().barrier();

            assertThat(failure(alone))
                    .isInstanceOfAny(OutcomeUnknownException.class, LogUnavailableException.class);
            assertThat(failure(barrier)).isInstanceOf(LogUnavailableException.class);
            assertThat(leader.machine().applied()).containsExactly("before");
        }
    }

    @Test
    default void aBarrierWaitsForWhatOtherNodesAcknowledged(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            for (int i = 0; i < 20; i++) {
                String text = "text " + i;
                cluster.append(text);

                TestNode follower = cluster.follower();
                // The majority may have been without it: it need not know of a leader yet.
                LeaderCalls.repeat(follower.consensus()::barrier);

                assertThat(follower.machine().applied()).contains(text);
            }
        }
    }

    @Test
    default void aSnapshotThatFailsStopsNothing(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a")) {
            cluster.append("one");
            TestNode a = cluster.leader();
            a.machine()
                    .failSnapshots(
                            new IOException("no space left on device"),
                            new IllegalStateException("out of order"));

            for (int i = 0; i < 2; i++) {
                var _ = a.consensus().snapshot().handle((_, _) -> true).join();
                get(a.propose("more"));
            }

            get(a.consensus().snapshot());
            assertThat(a.consensus().stats().snapshotIndex()).isPositive();
            assertThat(a.leads()).isTrue();
        }
    }
}
