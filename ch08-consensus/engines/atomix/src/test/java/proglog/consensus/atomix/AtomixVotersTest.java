package proglog.consensus.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.LeaderCalls;

/// The voters and the leader can be changed while Atomix's Raft runs.
@Tag("cluster")
@Tag("long")
final class AtomixVotersTest {

    @TempDir private Path folder;

    @Test
    void takesInAnEmptyNodeAndLetsOneGo() throws Exception {
        try (TestCluster cluster = TestCluster.of(folder, "a", "b", "c")) {
            for (int i = 0; i < 100; i++) {
                cluster.say("word " + i);
            }
            ClusterNode fourth = TestCluster.node("d");
            cluster.startNew(fourth);
            Consensus<?> follower = cluster.follower().consensus();
            List<List<ClusterNode>> seen = new CopyOnWriteArrayList<>();
            follower.watchNodes(() -> seen.add(follower.nodes()));

            cluster.addVoter(fourth);
            cluster.addVoter(fourth);

            Background.until(() -> seen.getLast().contains(fourth));

            assertThat(cluster.agreed(100)).hasSize(100);
            assertThat(cluster.leader().consensus().nodes())
                    .extracting(ClusterNode::name)
                    .containsExactly("a", "b", "c", "d");
            String gone = cluster.follower().node().name();
            cluster.removeVoter(gone);
            cluster.removeVoter(gone);
            cluster.stop(gone);
            assertThat(cluster.leader().consensus().nodes())
                    .extracting(ClusterNode::name)
                    .hasSize(3)
                    .doesNotContain(gone);
            cluster.say("last");
            assertThat(cluster.agreed(101)).endsWith("last");
        }
    }

    @Test
    void othersProposeMeanwhile() throws Exception {
        try (TestCluster cluster = TestCluster.of(folder, "a", "b", "c")) {
            cluster.say("one");
            long term = cluster.leader().consensus().leadership().term();
            AtomicBoolean isOver = new AtomicBoolean();
            AtomicInteger failures = new AtomicInteger();
            List<Background<Integer>> proposers = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                proposers.add(Background.start(() -> proposeUntil(isOver, cluster, failures)));
            }

            for (String name : List.of("d", "e")) {
                ClusterNode guest = TestCluster.node(name);
                Words words = cluster.startNew(guest).words();
                cluster.addVoter(guest);
                int count = words.count();
                Background.until(() -> words.count() > count + 100);
                cluster.removeVoter(name);
                cluster.stop(name);
            }

            isOver.set(true);
            int proposed = 0;
            for (Background<Integer> proposer : proposers) {
                proposed += proposer.result();
            }
            cluster.say("last");
            TestNode leader = cluster.leader();
            if (leader.consensus().leadership().term() == term) {
                assertThat(failures).hasValue(0);
            }
            // An election may leave an outcome unknown, and a word there twice.
            assertThat(cluster.agreed(leader.words().count()).stream().filter("word"::equals))
                    .hasSizeBetween(proposed, proposed + failures.get());
        }
    }

    private static int proposeUntil(
            AtomicBoolean isOver, TestCluster cluster, AtomicInteger failures) {
        int count = 0;
        for (; !isOver.get(); count++) {
            failures.addAndGet(LeaderCalls.repeat(() -> cluster.leader().propose("word")));
        }
        return count;
    }

    @Test
    void aLeaderThatIsRemovedLeadsNoMore() throws Exception {
        try (TestCluster cluster = TestCluster.of(folder, "a", "b", "c")) {
            cluster.say("one");
            TestNode leader = cluster.leader();

            cluster.removeVoter(leader.node().name());

            Background.until(() -> !leader.leads());
            cluster.stop(leader.node().name());
            cluster.say("two");
            assertThat(cluster.agreed(2)).containsExactly("one", "two");
            assertThat(cluster.leader().consensus().nodes()).hasSize(2);
        }
    }

    @Test
    void handsLeadershipOver() throws Exception {
        try (TestCluster cluster = TestCluster.of(folder, "a", "b", "c")) {
            cluster.say("one");
            TestNode successor = cluster.follower();

            LeaderCalls.transfer(() -> cluster.leader().consensus(), successor.node().name());

            cluster.say("two");
            assertThat(cluster.agreed(2)).containsExactly("one", "two");
        }
    }

    @Test
    void aNodeAtANewAddressTakesTheOldOnesPlace() throws Exception {
        try (TestCluster cluster = TestCluster.of(folder, "a", "b", "c")) {
            cluster.say("one");
            String name = cluster.follower().node().name();
            cluster.stop(name);
            ClusterNode moved = TestCluster.node(name);
            cluster.startNew(moved);

            cluster.addVoter(moved);

            cluster.say("two");
            assertThat(cluster.agreed(2)).containsExactly("one", "two");
            assertThat(cluster.leader().consensus().nodes()).hasSize(3).contains(moved);
        }
    }
}
