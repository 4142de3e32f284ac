package proglog.topics.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.Descriptions;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.RebalanceResponse.Move;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

/// The steps of a rebalance of four partitions that are on the nodes a, b and c, when d has joined.
final class RebalanceTest {

    private final CatalogueState.Builder all = CatalogueState.newBuilder();
    private final Map<String, NodeReport.Builder> nodes = new TreeMap<>();
    private final Set<String> lagging = new HashSet<>();
    private final Set<String> differing = new HashSet<>();
    private Map<String, String> zones = Map.of();

    RebalanceTest() {
        for (String node : List.of("a", "b", "c", "d")) {
            nodes.put(node, NodeReport.newBuilder().setMaxReplicas(9).setSpareBytes(1L << 40));
        }
        for (int id = 0; id < 4; id++) {
            PartitionEntry.Builder partition =
                    PartitionEntry.newBuilder().setName("log" + id).setId(id);
            List.of("a", "b", "c")
                    .forEach(node ->
                            partition
                                    .addReplicasBuilder()
                                    .setNode(node)
                                    .setPhase(Phase.PHASE_VOTER));
            put(partition.build());
        }
    }

    private void put(PartitionEntry partition) {
        all.putPartitions(partition.getName(), partition);
    }

    private NodeReport.Builder node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    // The first voter that is up leads.
    private NodeReport report(String node) {
        NodeReport.Builder report = node(node).clone();
        for (PartitionEntry partition : all.getPartitionsMap().values()) {
            Optional<String> leader =
                    partition.getReplicasList().stream()
                            .filter(Assignments::votes)
                            .map(ReplicaEntry::getNode)
                            .filter(nodes::containsKey)
                            .findFirst();
            report.putReplicas(
                    Assignments.group(partition),
                    ReplicaReport.newBuilder()
                            .setIsOpen(true)
                            .setLeads(leader.equals(Optional.of(node)))
                            .setIsBehind(lagging.contains(node))
                            .setNext(lagging.contains(node) ? 1 : 9)
                            .build());
        }
        return report.build();
    }

    private Descriptions reports() {
        Map<String, NodeStatuses.Response> responses = new TreeMap<>();
        nodes.keySet()
                .forEach(node ->
                        responses.put(
                                node,
                                new NodeStatuses.Response(Optional.of(report(node)), Status.OK)));
        return new Descriptions(responses);
    }

    private Placement placement() {
        return new Placement(
                new Draft(all.build(), new DiskRoom(reports()::report)),
                nodes.keySet().stream().map(node -> new ClusterNode(node, "h:1", "h:2")).toList(),
                nodes::containsKey,
                _ -> 9,
                node -> zones.getOrDefault(node, ""),
                _ -> false,
                reports()::report,
                node -> differing.contains(node) ? List.of("its ACL differs") : List.of());
    }

    private Rebalance rebalance(String... without) {
        return new Rebalance(placement(), reports(), Set.of(without), new Planner());
    }

    private Move begin(Rebalance rebalance, int maxMoving) {
        Move move = rebalance.next(maxMoving).orElseThrow();
        put(rebalance.begun(move));
        return move;
    }

    private void complete(Move move) {
        PartitionEntry partition =
                Assignments.without(all.getPartitionsOrThrow(move.getLog()), move.getFrom());
        put(
                Assignments.with(
                        partition, move.getTo(), replica -> replica.setPhase(Phase.PHASE_VOTER)));
    }

    @Test
    void movesFewAtOnceAndEndsWithThePlannedLeaders() {
        Move first = begin(rebalance(), 2);
        Move second = begin(rebalance(), 2);
        assertThat(rebalance().next(2)).isEmpty();
        assertThat(Assignments.on(all.getPartitionsOrThrow(first.getLog()), first.getFrom()))
                .hasValueSatisfying(replica -> assertThat(replica.getAwaitsSync()).isTrue());

        List.of(first, second).forEach(this::complete);
        complete(begin(rebalance(), 2));
        rebalance().withPlannedLeaders().forEach(this::put);

        var last = rebalance().describe();
        assertThat(last.getMovesCount() + last.getMovingCount() + last.getLeaderChanges()).isZero();
        assertThat(last.getNodesList())
                .allMatch(node -> node.getReplicas() == 3 && node.getLeaders() == 1);
    }

    @Test
    void takesNoSyncedReplicaFromAPartitionThatLacksOne() {
        lagging.add("c");

        complete(begin(rebalance(), 9));

        assertThat(rebalance().describe().getMovesList())
                .noneMatch(move -> move.getFrom().equals("c"));
        assertThat(rebalance().next(9)).isEmpty();
        assertThat(rebalance().describe().getObstacle()).contains("on c: it is catching up");
    }

    @Test
    void aReplicaThatIsRebuiltIsProgressAndNoObstacle() {
        for (PartitionEntry partition : List.copyOf(all.getPartitionsMap().values())) {
            put(Assignments.with(partition, "c", replica -> replica.setPhase(Phase.PHASE_JOINING)));
        }
        lagging.add("c");

        assertThat(rebalance().describe().getObstacle()).isEmpty();
        assertThat(rebalance().describe().getLag()).isEqualTo(4 * 8);
    }

    @Test
    void waitsForATargetThatHasDiedUnlessItIsGivenUp() {
        Move move = begin(rebalance(), 1);
        nodes.remove("d");
        assertThatThrownBy(this::rebalance).hasMessageContaining("d is down");

        Move back = begin(rebalance("d"), 1);

        assertThat(back).returns("d", Move::getFrom).returns(move.getFrom(), Move::getTo);
    }

    @Test
    void rejectsWhatWouldLeaveTooFewNodesOrTooLittleRoom() {
        assertThatThrownBy(() -> rebalance("a", "b")).hasMessageContaining("only 2 of the nodes");
        node("d").setMaxReplicas(3);
        assertThatThrownBy(() -> rebalance("a")).hasMessageContaining("no room");
    }

    @Test
    void namesThePartitionsThatANodesLimitKeepsOutOfAZone() {
        zones = Map.of("a", "x", "b", "x", "c", "y", "d", "z");
        assertThat(rebalance().describe().getLackingZonesList()).isEmpty();

        node("d").setMaxReplicas(1);

        assertThat(rebalance().describe().getLackingZonesList()).hasSize(3);
        assertThat(rebalance("d").describe().getLackingZonesList()).as("two zones").isEmpty();
    }

    @Test
    void givesANodeThatDiffersNeitherReplicasNorLeaders() {
        differing.addAll(List.of("c", "d"));

        var plan = rebalance().describe();

        assertThat(plan.getMovesList()).isEmpty();
        assertThat(plan.getNodesList())
                .map(node -> node.getPlannedLeaders())
                .containsExactly(2, 2, 0, 0);
        assertThat(plan.getNodesList()).noneMatch(node -> node.getLacksRoom());
        assertThat(plan.getNodes(3).getDifferencesList()).containsExactly("its ACL differs");
        assertThatThrownBy(() -> rebalance("a"))
                .hasMessageContaining("d gets no replicas: its ACL differs");
    }

    @Test
    void aCancellationUndoesAMoveUnlessItsOldReplicaIsNotInSync() {
        Move undone = begin(rebalance(), 2);
        Move needed = begin(rebalance(), 2);
        assertThat(needed.getFrom()).isNotEqualTo(undone.getFrom());
        lagging.add(needed.getFrom());

        CatalogueState after = Cancellation.undone(placement());

        var response = Cancellation.describe(all.build(), after, reports());
        assertThat(response.getUndoneList()).containsExactly(undone);
        assertThat(response.getMovingList()).containsExactly(needed.getLog());
        assertThat(Assignments.staying(after.getPartitionsOrThrow(undone.getLog())))
                .map(ReplicaEntry::getNode)
                .containsExactlyInAnyOrder("a", "b", "c");
        all.mergeFrom(after);
        assertThat(Cancellation.undone(placement())).isEqualTo(after);
    }

    @Test
    void beginsNoMoveWhileTheCallerIsThrottled() {
        assertThat(rebalance().next(0)).isEmpty();
        assertThat(rebalance().describe().getObstacle()).isEmpty();
        assertThat(rebalance().next(1)).isPresent();
    }
}
