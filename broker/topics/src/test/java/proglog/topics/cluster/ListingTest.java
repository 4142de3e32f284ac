package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

final class ListingTest {

    private final Listing listing = new Listing();
    private final Map<String, PartitionEntry> partitions = new HashMap<>();
    private final NodeReport.Builder a = NodeReport.newBuilder();
    private final NodeReport.Builder b = NodeReport.newBuilder();
    private final Map<String, Optional<NodeReport.Builder>> nodes =
            new HashMap<>(Map.of("a", Optional.of(a), "b", Optional.of(b)));

    @BeforeEach
    void createOrders() {
        create("orders");
    }

    private void create(String name) {
        PartitionEntry.Builder partition =
                PartitionEntry.newBuilder().setName(name).setId(name.hashCode());
        partition.addReplicasBuilder().setNode("a").setPhase(Phase.PHASE_VOTER);
        partition.addReplicasBuilder().setNode("b").setPhase(Phase.PHASE_VOTER);
        partitions.put(name, partition.build());
        report(a, name, ReplicaReport.newBuilder().setLeads(true));
        report(b, name, ReplicaReport.newBuilder());
    }

    private PartitionEntry partition(String name) {
        return Objects.requireNonNull(partitions.get(name));
    }

    private void report(NodeReport.Builder node, String name, ReplicaReport.Builder replica) {
        node.putReplicas(Assignments.group(partition(name)), replica.setIsOpen(true).build());
    }

    private Descriptions round() {
        Map<String, NodeStatuses.Response> responses = new TreeMap<>();
        nodes.forEach((name, node) ->
                responses.put(
                        name,
                        new NodeStatuses.Response(node.map(NodeReport.Builder::build), Status.OK)));
        return new Descriptions(responses);
    }

    private List<LogInfo> list() {
        return listing.of(partitions, round());
    }

    private void assertShows(Runnable change) {
        LogInfo before = list().getFirst();
        change.run();
        assertThat(list().getFirst())
                .isEqualTo(round().of(partition("orders")))
                .isNotEqualTo(before);
    }

    @Test
    void describesOnlyThePartitionsThatHaveChanged() {
        create("orders:1");
        List<LogInfo> before = list();

        report(a, "orders:1", ReplicaReport.newBuilder().setLeads(true).setNext(5));
        a.setSpareBytes(100);
        create("payments");

        assertThat(list().getFirst()).isSameAs(before.getFirst());
        assertThat(list()).extracting(LogInfo::getNext).containsExactly(0L, 5L, 0L);
    }

    @Test
    void showsEachChangeOfTheCatalogueAndOfTheNodes() {
        NodeReport.Builder c = NodeReport.newBuilder().setZone("west");
        PartitionEntry limited = partition("orders").toBuilder().setRetainBytes(9).build();

        assertShows(() -> partitions.put("orders", limited));
        assertShows(() -> nodes.put("c", Optional.of(c)));
        assertShows(() -> List.of(a, b).forEach(node -> node.setZone("east")));
        assertShows(() -> c.setIsDraining(true));
        assertShows(() -> c.setIsDraining(false));
        assertShows(() -> c.setIsMarkedDraining(true));
        assertShows(() -> b.setIsStopping(true));
        assertShows(() -> nodes.put("b", Optional.empty()));
        assertShows(() -> nodes.remove("b"));
    }

    @Test
    void sortsThePartitionsThatExistNow() {
        create("orders:10");
        create("payments");
        assertThat(list()).hasSize(3);

        partitions.remove("payments");
        create("orders:2");

        assertThat(list())
                .extracting(LogInfo::getName)
                .containsExactly("orders", "orders:2", "orders:10");
    }

    @Test
    void showsATransactionalIdOnlyToTheReadersThatMaySeeIt() {
        ReplicaReport.Builder held = ReplicaReport.newBuilder().setLeads(true);
        held.getHoldingTransactionBuilder().addOffsets(0).getBeginBuilder().setId("billing");
        report(a, "orders", held);

        for (boolean sees : List.of(true, false, true)) {
            assertThat(listing.of(partitions, round().shownTo(_ -> sees)))
                    .extracting(LogInfo::getTransactionalId)
                    .containsExactly(sees ? "billing" : "");
        }
    }
}
