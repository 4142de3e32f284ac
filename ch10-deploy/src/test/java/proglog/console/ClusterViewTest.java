package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import proglog.InMemoryLog;
import proglog.SettableClock;
import proglog.consensus.ClusterNode;
import proglog.consensus.Leadership;

/// Combines the status of all nodes.
final class ClusterViewTest {

    private static final ClusterNode B = new ClusterNode("b", "b:8402", "b:8400");

    private final List<ClusterNode> voters = new ArrayList<>(List.of(node("a"), B, node("c")));
    private final Map<String, NodeStatus> responses = new TreeMap<>();
    private final List<List<ClusterNode>> asked = new ArrayList<>();
    private final LeadershipHistory history = new LeadershipHistory(new SettableClock());
    private NodeStatus self = Statuses.follower("a", 2, 10);

    private final ClusterView view =
            new ClusterView(
                    "demo",
                    () -> self,
                    () -> voters,
                    nodes -> {
                        asked.add(nodes);
                        return responses;
                    },
                    history,
                    new RecentRecords(new InMemoryLog()),
                    new SettableClock());

    private static ClusterNode node(String name) {
        return new ClusterNode(name, name + ":8402", name + ":8400");
    }

    private ClusterState.Node seen(String name) throws InterruptedException {
        return view.now().nodes().stream()
                .filter(node -> node.name().equals(name))
                .findAny()
                .orElseThrow();
    }

    @Test
    void combinesThePeersStatusAndFindsTheLeader() throws InterruptedException {
        responses.put("b", Statuses.leader("b", 2, Map.of("a", 0L, "c", 7L)));
        responses.put("c", Statuses.follower("c", 2, 3));

        ClusterState state = view.now();

        assertThat(asked).containsExactly(List.of(B, node("c")));
        assertThat(state.leader()).isEqualTo("b");
        assertThat(state.term()).isEqualTo(2);
        assertThat(state.nodes()).allMatch(ClusterState.Node::isReached);
        assertThat(state.nodes()).extracting(ClusterState.Node::lag).containsExactly(0L, 0L, 7L);
        assertThat(state.nodes()).extracting(ClusterState.Node::rpc).contains("b:8400");
    }

    @Test
    void keepsTheLastStatusOfAFailedNode() throws InterruptedException {
        NodeStatus last = Statuses.follower("c", 1, 4);
        responses.put("c", last);
        view.now();
        responses.clear();

        assertThat(seen("c"))
                .isEqualTo(new ClusterState.Node("c", "c:8400", false, true, 6, Optional.of(last)));
        assertThat(seen("b"))
                .isEqualTo(new ClusterState.Node("b", "b:8400", false, true, -1, Optional.empty()));
    }

    @Test
    void prefersTheLeaderWithTheHigherTerm() throws InterruptedException {
        responses.put("b", Statuses.leader("b", 2, Map.of()));
        responses.put("c", Statuses.leader("c", 3, Map.of()));

        assertThat(view.now().leader()).isEqualTo("c");
        assertThat(view.now().term()).isEqualTo(3);
    }

    @Test
    void hasNoLeaderUntilANodeReportsToLead() throws InterruptedException {
        assertThat(view.now().leader()).isEmpty();
    }

    @Test
    void forgetsFormerVotersButNotItself() throws InterruptedException {
        responses.put("c", Statuses.follower("c", 2, 3));
        view.now();
        responses.clear();
        voters.clear();
        voters.add(B);

        assertThat(view.now().nodes())
                .extracting(ClusterState.Node::name)
                .containsExactly("a", "b");
        assertThat(seen("a").hasVote()).isFalse();
    }

    @Test
    void storesEachLeadershipChangeOnce() throws InterruptedException {
        history.add(new Leadership(0, Optional.empty(), false));
        history.add(new Leadership(1, Optional.of(B), false));
        history.add(new Leadership(1, Optional.of(B), true));
        history.add(new Leadership(1, Optional.empty(), false));

        assertThat(view.now().leadershipChanges())
                .extracting(LeadershipChange::leader)
                .containsExactly("b", "");
    }

    @Test
    void survivesEncodingAndDecoding() {
        NodeStatus said = Statuses.leader("b", 2, Map.of("a", 0L, "c", 7L));

        assertThat(StatusCodec.decode(StatusCodec.encode(said))).isEqualTo(said);
    }
}
