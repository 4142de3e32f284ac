package proglog.topics.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

/// Partitions of a GiB on `a1`, `b1` and `c1`. The first letter of a node's name is its zone.
final class ReplacementTest {

    private static final long GIB = 1L << 30;

    private final CatalogueState.Builder all = CatalogueState.newBuilder();
    private final Map<String, Long> spare = new HashMap<>();
    private final Set<String> draining = new HashSet<>();

    private PartitionEntry create(String... nodes) {
        int id = all.getPartitionsCount();
        PartitionEntry.Builder partition =
                PartitionEntry.newBuilder().setName("log" + id).setId(id);
        for (String node : nodes) {
            partition.addReplicasBuilder().setNode(node).setPhase(Phase.PHASE_VOTER);
        }
        all.putPartitions(partition.getName(), partition.build());
        return partition.build();
    }

    private NodeReport report(String node) {
        NodeReport.Builder report =
                NodeReport.newBuilder().setSpareBytes(spare.getOrDefault(node, 100 * GIB));
        ReplicaReport replica =
                ReplicaReport.newBuilder()
                        .setIsOpen(true)
                        .setLeads(node.equals("a1"))
                        .setBytes(GIB)
                        .build();
        all.getPartitionsMap().values().stream()
                .filter(partition -> Assignments.on(partition, node).isPresent())
                .forEach(partition -> report.putReplicas(Assignments.group(partition), replica));
        return report.build();
    }

    private Placement placement(String... voters) {
        List<String> up = List.of(voters);
        Function<String, Optional<NodeReport>> reports =
                node -> Optional.of(node).filter(up::contains).map(this::report);
        return new Placement(
                new Draft(all.build(), new DiskRoom(reports)),
                up.stream().map(node -> new ClusterNode(node, "h:1", "h:2")).toList(),
                up::contains,
                _ -> 64,
                node -> node.substring(0, 1),
                draining::contains,
                reports,
                _ -> List.of());
    }

    private Replacement withoutC1(String... voters) {
        return Replacement.of(placement(voters), "c1"::equals);
    }

    private static List<String> staying(PartitionEntry partition) {
        return Assignments.staying(partition).stream().map(ReplicaEntry::getNode).sorted().toList();
    }

    private static long replicasOn(String node, Replacement replacement) {
        return replacement.after().getPartitionsMap().values().stream()
                .filter(partition -> staying(partition).contains(node))
                .count();
    }

    @Test
    void replacesAReplicaOnlyIfThePartitionStaysInAsManyZones() {
        create("a1", "b1", "c1");

        assertThat(withoutC1("a1", "a2", "b1"))
                .isEqualTo(new Replacement(all.build(), List.of("log0")));
        assertThat(replicasOn("c2", withoutC1("a1", "a2", "b1", "c2"))).isOne();
        assertThat(replicasOn("d1", withoutC1("a1", "a2", "b1", "d1"))).isOne();
    }

    @Test
    void givesADrainingNodeNothing() {
        create("a1", "b1", "c1");
        draining.add("c2");

        assertThat(withoutC1("a1", "b1", "c2").after()).isEqualTo(all.build());
    }

    @Test
    void givesADiskNoMoreThanFitsWithTheReplicasThatArrive() {
        for (int i = 0; i < 3; i++) {
            create("a1", "b1", "c1");
        }
        spare.put("c2", 3 * GIB / 2);

        assertThat(withoutC1("a1", "b1", "c2").stuck()).containsExactly("log1", "log2");
        assertThat(replicasOn("c3", withoutC1("a1", "b1", "c2", "c3"))).isEqualTo(2);
    }

    @Test
    void movesFewPartitionsAtOnce() {
        for (int i = 0; i < 9; i++) {
            create("a1", "b1", "c1");
        }

        Replacement first = withoutC1("a1", "b1", "c2");
        all.mergeFrom(first.after());

        assertThat(replicasOn("c2", first)).isEqualTo(Replacement.MAX_MOVING);
        assertThat(withoutC1("a1", "b1", "c2")).isEqualTo(first);
        assertThat(replicasOn("c3", withoutC1("a1", "b1", "c3"))).as("c2 is down").isEqualTo(4);
    }

    @Test
    void topsUpOnlyWhereTheReplicaFits() {
        create("a1", "b1");
        spare.put("c2", GIB / 2);

        assertThat(withoutC1("a1", "b1", "c2").after()).isEqualTo(all.build());
    }

    @Test
    void aNodeThatLeavesMovesOnlyItsOwnReplicasAndOnlyWhereTheyFit() {
        PartitionEntry own = create("a1", "b1", "c1");
        PartitionEntry other = create("a1", "a2", "down");
        spare.put("c2", GIB / 2);
        Placement placement = placement("a1", "a2", "b1", "c1", "c2");

        assertThat(staying(placement.leftBy(own, "c1"))).containsExactly("a1", "a2", "b1");
        assertThat(placement.leftBy(other, "c1")).isEqualTo(other);
    }
}
