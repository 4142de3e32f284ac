package proglog.topics.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

final class PlacementTest {

    private final CatalogueState.Builder all = CatalogueState.newBuilder();
    private final Set<String> down = new HashSet<>();
    private final Set<String> draining = new HashSet<>();
    private final Map<String, String> zones = new HashMap<>();

    private Placement placement(int nodes) {
        return new Placement(
                new Draft(all.build(), new DiskRoom(_ -> Optional.empty())),
                IntStream.range(0, nodes)
                        .mapToObj(i -> new ClusterNode("n" + i, "h:1" + i, "h:2" + i))
                        .toList(),
                node -> !down.contains(node),
                _ -> 64,
                node -> zones.getOrDefault(node, ""),
                draining::contains,
                _ -> Optional.empty(),
                _ -> List.of());
    }

    private PartitionEntry create(int nodes) {
        int id = all.getPartitionsCount();
        PartitionEntry partition =
                new Founding(placement(nodes))
                        .of(
                                PartitionEntry.newBuilder().setName("log" + id).setId(id).build(),
                                0,
                                1);
        all.putPartitions(partition.getName(), partition);
        return partition;
    }

    private static List<String> nodes(PartitionEntry partition) {
        return partition.getReplicasList().stream().map(ReplicaEntry::getNode).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 9})
    void spreadsReplicasAndLeaders(int nodes) {
        IntStream.range(0, 10 * nodes).forEach(_ -> create(nodes));

        assertThat(IntStream.range(0, nodes).mapToLong(i -> placement(nodes).replicasOn("n" + i)))
                .containsOnly(30L);
        var led =
                all.getPartitionsMap().values().stream()
                        .collect(
                                Collectors.groupingBy(
                                        partition -> nodes(partition).getFirst(),
                                        Collectors.counting()));
        assertThat(led.values())
                .hasSize(nodes)
                .allSatisfy(count -> assertThat(count).isBetween(9L, 11L));
    }

    // A letter for each node; a hyphen for one without a zone.
    private void giveZones(String letters) {
        for (int i = 0; i < letters.length(); i++) {
            zones.put("n" + i, letters.substring(i, i + 1).replace("-", ""));
        }
    }

    @ParameterizedTest
    @CsvSource({"aabbcc,3", "aaaabc,3", "abcd,3", "aaabbb,2", "aaaab,2", "aaa--,3", "aaaa,1"})
    void putsTheReplicasOfANewPartitionIntoAsManyZonesAsThereAre(String letters, int expected) {
        giveZones(letters);

        for (int i = 0; i < 12; i++) {
            assertThat(
                            nodes(create(letters.length())).stream()
                                    .map(node ->
                                            "".equals(zones.get(node)) ? node : zones.get(node))
                                    .distinct())
                    .hasSize(expected);
        }
    }

    @Test
    void replacesAReplicaInItsZoneOrElseInAnother() {
        giveZones("abcabc");
        PartitionEntry partition = create(3);
        down.add("n2");

        assertThat(staying(placement(6).vacated(partition, "n2"::equals))).contains("n5");
        assertThat(staying(placement(6).moved(partition, "n2", ""))).contains("n5");
        down.add("n5");
        assertThat(staying(placement(6).vacated(partition, "n2"::equals))).contains("n3");
    }

    @Test
    void takesADrainingNodeOnlyForWantOfOthers() {
        draining.add("n0");

        assertThat(nodes(create(4))).doesNotContain("n0");
        assertThat(nodes(create(4))).doesNotContain("n0");
        down.add("n3");
        assertThat(nodes(create(4))).contains("n0");
    }

    @Test
    void takesANodeThatIsDownOnlyForWantOfOthersAndNeverAsLeader() {
        down.add("n0");

        assertThat(nodes(create(4))).doesNotContain("n0");
        assertThat(nodes(create(3))).endsWith("n0");
    }

    @Test
    void aMoveAddsAReplicaThatMayNotVoteAndCanBeRepeated() {
        PartitionEntry moving = placement(4).moved(create(3), "n0", "");

        assertThat(Assignments.on(moving, "n3").filter(replica -> !Assignments.votes(replica)))
                .isPresent();
        assertThat(Assignments.on(moving, "n0").filter(ReplicaEntry::getIsLeaving)).isPresent();
        assertThat(placement(4).moved(moving, "n0", "")).isEqualTo(moving);
    }

    private static List<String> staying(PartitionEntry partition) {
        return partition.getReplicasList().stream()
                .filter(replica -> !replica.getIsLeaving())
                .map(ReplicaEntry::getNode)
                .sorted()
                .toList();
    }

    @Test
    void aMoveIsTakenBackByTheOppositeMove() {
        PartitionEntry moving = placement(4).moved(create(3), "n0", "n3");
        down.add("n3");

        PartitionEntry back = placement(4).moved(moving, "n3", "n0");

        assertThat(staying(back)).containsExactly("n0", "n1", "n2");
        assertThat(Assignments.on(back, "n3").filter(Assignments::isWithdrawn)).isPresent();
        assertThat(placement(4).moved(back, "n3", "n0")).isEqualTo(back);
        assertThat(placement(4).moved(moving, "n3", "")).isEqualTo(back);
    }

    @Test
    void aMoveGetsAnotherTarget() {
        PartitionEntry moving = placement(5).moved(create(3), "n0", "n3");
        List<String> wanted = List.of("n1", "n2", "n4");

        assertThat(staying(placement(5).moved(moving, "n3", ""))).isEqualTo(wanted);
        assertThat(staying(placement(5).moved(moving, "n0", "n4"))).isEqualTo(wanted);
        assertThat(placement(5).moved(moving, "n0", "")).isEqualTo(moving);
        down.add("n3");
        assertThat(staying(placement(5).moved(moving, "n0", ""))).isEqualTo(wanted);
    }

    @Test
    void theReplicaOfANodeThatIsGoneIsReplacedOrElseDroppedFromASmallerCluster() {
        PartitionEntry partition = create(3);
        down.add("n2");

        assertThat(staying(placement(4).vacated(partition, "n2"::equals)))
                .containsExactly("n0", "n1", "n3");
        assertThat(staying(placement(3).vacated(partition, "n2"::equals)))
                .containsExactly("n0", "n1");
        assertThat(staying(placement(2).moved(partition, "n2", ""))).containsExactly("n0", "n1");
        down.add("n3");
        assertThat(placement(4).vacated(partition, "n2"::equals))
                .as("n3 may return")
                .isEqualTo(partition);
    }

    @Test
    void theLastWorkingReplicaStaysAndANodeThatReturnsKeepsItsReplica() {
        PartitionEntry partition = create(3);
        down.add("n2");
        PartitionEntry leaving = placement(3).vacated(partition, "n2"::equals);
        assertThat(placement(3).toppedUp(leaving)).isEqualTo(leaving);
        down.addAll(List.of("n0", "n1"));
        assertThat(placement(3).vacated(partition, "n2"::equals)).isEqualTo(partition);

        down.clear();

        assertThat(staying(placement(3).toppedUp(leaving))).containsExactly("n0", "n1", "n2");
    }

    @Test
    void rejectsAMoveToANodeThatCannotTakeTheReplica() {
        PartitionEntry partition = create(3);
        down.add("n3");

        assertThatThrownBy(() -> placement(4).moved(partition, "n0", "n1"))
                .hasMessageContaining("already");
        assertThatThrownBy(() -> placement(4).moved(partition, "n0", "n3"))
                .hasMessageContaining("is up");
        assertThatThrownBy(() -> placement(4).moved(partition, "n0", ""))
                .hasMessageContaining("add a node");
    }

    @Test
    void aLeavingReplicaStaysIfANodeDepartsAndNoOtherIsFree() {
        PartitionEntry moving = placement(4).moved(create(3), "n0", "n3");
        down.add("n2");

        assertThat(staying(placement(4).vacated(moving, "n2"::equals)))
                .containsExactly("n0", "n1", "n3");
        assertThat(staying(placement(5).vacated(moving, "n2"::equals)))
                .containsExactly("n1", "n3", "n4");
        assertThat(staying(placement(4).vacated(moving, Set.of("n0", "n2")::contains)))
                .containsExactly("n1", "n3");
    }
}
