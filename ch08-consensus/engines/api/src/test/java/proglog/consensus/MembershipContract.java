package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.consensus.TestNode.failure;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LogUnavailableException;

/// How every engine changes its voters and its leader.
public interface MembershipContract extends TestCluster.Engines {

    @Test
    default void addsVoters(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a")) {
            cluster.append("one");
            TestNode b = cluster.start("b");
            TestNode c = cluster.start("c");
            Consensus<Integer> a = cluster.leader().consensus();

            cluster.addVoter(b.node());
            cluster.addVoter(c.node());
            cluster.addVoter(c.node());
            cluster.append("two");

            assertThat(cluster.agreeOn("two")).containsExactly("one", "two");
            Background.until(() -> c.consensus().nodes().equals(a.nodes()));
            assertThat(a.nodes()).containsExactly(cluster.node("a").node(), b.node(), c.node());
            cluster.stop("a");
            cluster.append("three");
            assertThat(cluster.agreeOn("three")).containsExactly("one", "two", "three");
        }
    }

    @Test
    default void removesAVoter(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            TestNode follower = cluster.follower();
            String name = follower.node().name();

            cluster.removeVoter(name);
            cluster.removeVoter(name);
            cluster.removeVoter("unknown");

            assertThat(cluster.leader().consensus().nodes())
                    .hasSize(2)
                    .doesNotContain(follower.node());
            cluster.stop(name);
            cluster.append("without it");
        }
    }

    @Test
    default void updatesTheAddressOfAMovedVoter(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            cluster.append("before");
            long term = cluster.leader().consensus().leadership().term();
            String name = cluster.follower().node().name();
            cluster.stop(name);
            ClusterNode moved = cluster.place(name);
            cluster.start(name);

            // The leader has one follower now, and steps down if that is slow once.
            int failures = LeaderCalls.repeat(() -> cluster.leader().consensus().addVoter(moved));
            cluster.append("after");

            if (cluster.leader().consensus().leadership().term() == term) {
                assertThat(failures).isZero();
            }
            assertThat(cluster.leader().consensus().nodes()).hasSize(3).contains(moved);
            assertThat(cluster.agreeOn("after")).containsExactly("before", "after");
        }
    }

    @Test
    default void aSingleNodeLeadsAgainAtANewAddress(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a")) {
            cluster.append("before");
            cluster.stop("a");
            ClusterNode moved = cluster.place("a");

            TestNode a = cluster.start("a");
            cluster.append("after");

            assertThat(a.consensus().nodes()).containsExactly(moved);
            assertThat(a.consensus().hasVote(moved)).isTrue();
            assertThat(cluster.agreeOn("after")).containsExactly("before", "after");
        }
    }

    @Test
    default void onlyTheLeaderChangesTheVoters(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            Consensus<Integer> follower = cluster.follower().consensus();

            assertThat(failure(follower.addVoter(cluster.place("d"))))
                    .isInstanceOf(NotLeaderException.class);
            assertThat(failure(follower.removeVoter("a"))).isInstanceOf(NotLeaderException.class);
            assertThat(failure(follower.transferLeadership("a")))
                    .isInstanceOf(NotLeaderException.class);
        }
    }

    @Test
    default void transfersLeadership(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            cluster.append("before");
            TestNode successor = cluster.follower();

            cluster.transferLeadership(successor);

            assertThat(cluster.nodes()).filteredOn(TestNode::leads).containsExactly(successor);
            cluster.append("after");
            assertThat(cluster.agreeOn("after")).containsExactly("before", "after");
        }
    }

    @Test
    default void callsListenersWithEachLeaderInOrder(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            TestNode follower = cluster.follower();
            List<Leadership> told = new CopyOnWriteArrayList<>();
            Consensus.Registration place = follower.consensus().listen(told::add);
            assertThat(told).hasSize(1);

            cluster.transferLeadership(follower);
            Background.until(() -> told.getLast().isSelf());
            place.close();
            int heard = told.size();
            cluster.transferLeadership(cluster.follower());

            assertThat(told).hasSize(heard);
            assertThat(told.getLast().leader()).contains(follower.node());
            assertThat(told).isSortedAccordingTo((x, y) -> Long.compare(x.term(), y.term()));
        }
    }

    @Test
    default void everyNodeHearsOfNewVoters(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            TestNode follower = cluster.follower();
            cluster.append("one");
            TestNode d = cluster.start("d");
            List<List<ClusterNode>> seen = new CopyOnWriteArrayList<>();
            Consensus.Registration place =
                    follower.consensus().watchNodes(() -> seen.add(follower.consensus().nodes()));
            assertThat(seen.getLast()).hasSize(3);

            cluster.addVoter(d.node());
            Background.until(() -> seen.getLast().contains(d.node()));
            place.close();
            cluster.removeVoter("d");
            Background.until(() -> follower.consensus().nodes().size() == 3);

            assertThat(seen.getLast()).hasSize(4);
        }
    }

    @Test
    default void bootstrapsItsClusterOnce(@TempDir Path folder) {
        try (TestCluster cluster = TestCluster.of(folder, this, "a")) {
            cluster.append("one");
            cluster.start("b");
            cluster.start("c");
            for (String name : List.of("b", "c")) {
                cluster.addVoter(cluster.node(name).node());
            }
            cluster.stop("b");
            cluster.stop("c");

            TestNode a = cluster.restart("a"); // with itself as the only founder

            assertThat(a.consensus().nodes()).hasSize(3);
            assertThatThrownBy(() -> a.consensus().awaitLeader(Duration.ofMillis(1_500)))
                    .isInstanceOf(LogUnavailableException.class)
                    .hasMessage("no leader was known within 1500 ms");
        }
    }

    @Test
    default void refusesTheDirectoryOfAnotherNode(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = TestCluster.of(folder, this, "a")) {
            cluster.append("one");
            ClusterNode a = cluster.node("a").node();
            cluster.stop("a");
            ClusterNode other = new ClusterNode("b", a.raftAddress(), a.rpcAddress());

            try (PeerNetwork theirs = cluster.certificates().network("theirs");
                    PeerNetwork ours = cluster.certificates().network("ours")) {
                assertRefused(ConsensusConfig.of(a, cluster.directory("a")), theirs, "'theirs'");
                assertRefused(ConsensusConfig.of(other, cluster.directory("a")), ours, "'b'");
            }
            cluster.start("a");
            assertThat(cluster.agreeOn("one")).containsExactly("one");
        }
    }

    private void assertRefused(ConsensusConfig config, PeerNetwork network, String asked) {
        assertThatThrownBy(() -> engine(config, network).start(new ListMachine()))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(config.directory().toString(), "'a'", "'ours'", asked);
    }

    @Test
    default void aNodeWithoutAVoteHasNoEffect(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = TestCluster.of(folder, this, "a", "b", "c")) {
            cluster.append("before");
            ClusterNode leader = cluster.leader().node();
            ClusterNode stranger = cluster.place("d");
            try (PeerNetwork theirs = cluster.certificates().network("theirs");
                    Consensus<Integer> alien =
                            engine(
                                            ConsensusConfig.of(stranger, folder.resolve("alien"))
                                                    .withFounders(List.of(stranger, leader))
                                                    .withElectionTimeout(Duration.ofMillis(200)),
                                            theirs)
                                    .start(new ListMachine())) {
                assertThatThrownBy(() -> alien.awaitLeader(Duration.ofMillis(1_500)))
                        .hasMessage("no leader was known within 1500 ms");
            }

            assertThat(cluster.leader().consensus().nodes()).hasSize(3).doesNotContain(stranger);
            cluster.append("after");
            assertThat(cluster.agreeOn("after")).containsExactly("before", "after");
        }
    }
}
