package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.grpc.Status;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.Assignments;
import proglog.topics.cluster.Risks.Reason;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

/// A node such as `a1` is in the zone `a`, and a node without a digit has no zone.
final class RisksTest {

    private final PartitionEntry.Builder partition = PartitionEntry.newBuilder();
    private final Map<String, String> zones = new TreeMap<>(); // of all nodes of the cluster
    private final Map<String, NodeReport> reports = new TreeMap<>();

    private void nodes(String... names) {
        for (String node : names) {
            zones.put(node, node.length() == 1 ? "" : node.substring(0, 1));
            reports.put(node, NodeReport.newBuilder().setZone(zones.get(node)).build());
        }
    }

    private void voters(String... names) {
        for (String node : names) {
            replica(node);
        }
    }

    private ReplicaEntry.Builder replica(String node) {
        nodes(node);
        says(node, ReplicaReport.newBuilder().setIsOpen(true).setNext(9));
        return partition.addReplicasBuilder().setNode(node).setPhase(Phase.PHASE_VOTER);
    }

    private void says(String node, ReplicaReport.Builder replica) {
        change(node, its -> its.putReplicas(Assignments.group(partition.build()), replica.build()));
    }

    private void change(String node, Consumer<NodeReport.Builder> change) {
        NodeReport.Builder report = Objects.requireNonNull(reports.get(node)).toBuilder();
        change.accept(report);
        reports.put(node, report.build());
    }

    private Map<Reason, String> risks() {
        var replicas =
                new ReplicaSet(partition.build(), node -> Optional.ofNullable(reports.get(node)));
        return new Risks(replicas, zones.keySet(), zones).all();
    }

    @Test
    void aPartitionOnAllNodesOfASmallClusterIsSound() {
        for (String node : new String[] {"a1", "b1", "c1"}) {
            voters(node);
            assertThat(risks()).isEmpty();
        }
    }

    @Test
    void namesTheNodesThatAreDown() {
        voters("a", "b", "c");
        reports.remove("c");
        assertThat(risks())
                .containsExactly(
                        entry(
                                Reason.OUT_OF_SYNC,
                                "c is down, so one more failure can stop the partition; start c, or"
                                        + " move the replica with proglog log move"));

        change("b", report -> report.setIsStopping(true));
        assertThat(risks().get(Reason.OUT_OF_SYNC))
                .startsWith("b is stopping, c is down, so no majority of the replicas is in sync");
    }

    @Test
    void tellsAReplicaThatLagsFromOneThatIsBroken() {
        voters("a", "b", "c");
        says("c", ReplicaReport.newBuilder().setIsOpen(true).setIsBehind(true));
        assertThat(risks().get(Reason.OUT_OF_SYNC)).contains("c is catching up", "stop no node");

        says("c", ReplicaReport.newBuilder().setProblem("corrupt"));
        assertThat(risks().get(Reason.OUT_OF_SYNC)).contains("c does not work", "log describe");
    }

    @Test
    void pointsToARecoveryWhileAMajorityHasNoLeader() {
        voters("a", "b", "c");
        says("c", ReplicaReport.newBuilder());
        partition.getReplicasBuilder(2).setPhase(Phase.PHASE_FENCED);
        assertThat(risks().get(Reason.OUT_OF_SYNC)).endsWith("see proglog log recover");

        says("a", ReplicaReport.newBuilder().setIsOpen(true).setNext(9).setLeads(true));
        assertThat(risks().get(Reason.OUT_OF_SYNC)).doesNotContain("log recover");
    }

    @Test
    void aMoveIsNoRiskUntilOneOfItsFourVotersDies() {
        voters("a1", "b1");
        replica("c1").setIsLeaving(true);
        ReplicaEntry.Builder target = replica("c2").setPhase(Phase.PHASE_JOINING);
        assertThat(risks()).isEmpty();
        target.setPhase(Phase.PHASE_VOTER);
        assertThat(risks()).isEmpty();

        reports.remove("b1");
        assertThat(risks().get(Reason.OUT_OF_SYNC)).startsWith("b1 is down, so one more failure");
    }

    @Test
    void findsAReplicaOnANodeThatHasLeft() {
        voters("a", "b", "c");
        reports.remove("c");
        zones.remove("c");

        assertThat(risks()).containsOnlyKeys(Reason.NODE_LEFT);
        assertThat(risks().get(Reason.NODE_LEFT))
                .startsWith("c has left the cluster")
                .contains("bring the node back, or move");
    }

    @Test
    void expectsAReplicaOnEachNodeThatIsNotDraining() {
        voters("a", "b");
        nodes("c");
        assertThat(risks().get(Reason.FEW_REPLICAS)).contains("2 of the 3 replicas");

        change("c", report -> report.setIsMarkedDraining(true));
        assertThat(risks()).isEmpty();
    }

    @Test
    void theRemedyForAMajorityInOneZoneDependsOnTheZonesOfTheNodes() {
        voters("a1", "a2", "b1");
        assertThat(risks()).containsOnlyKeys(Reason.TWO_ZONES);

        nodes("c1");
        assertThat(risks())
                .containsExactly(
                        entry(
                                Reason.FEW_ZONES,
                                "zone a has a majority of the replicas, so its failure stops the"
                                    + " partition; run proglog rebalance while a node of zone c is"
                                    + " up"));
    }

    @Test
    void aClusterInOneZonePromisesNothingAboutZones() {
        voters("a1", "a2", "a3");
        assertThat(risks()).isEmpty();

        nodes("b1");
        assertThat(risks()).containsOnlyKeys(Reason.FEW_ZONES);
    }

    @Test
    void aZoneStaysARiskUntilTheReplicaElsewhereVotes() {
        voters("a1", "b1");
        replica("a2").setIsLeaving(true);
        replica("c1").setPhase(Phase.PHASE_JOINING);

        assertThat(risks().get(Reason.FEW_ZONES)).endsWith("that joins is a voter");
    }

    @Test
    void aDescriptionKnowsTheZoneOfANodeThatIsDown() {
        voters("a1", "a2", "b1");
        nodes("c1");
        reports.remove("a2");
        change("a1", report -> report.putAllKnownZones(zones));
        Map<String, NodeStatuses.Response> responses = new TreeMap<>();
        for (String node : zones.keySet()) {
            responses.put(
                    node,
                    new NodeStatuses.Response(Optional.ofNullable(reports.get(node)), Status.OK));
        }

        LogInfo described = new Descriptions(responses).of(partition.build());

        assertThat(described.getMissing()).isOne();
        assertThat(described.getRisksList()).hasSize(2).containsExactlyElementsOf(risks().values());
    }
}
