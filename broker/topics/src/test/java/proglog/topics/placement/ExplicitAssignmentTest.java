package proglog.topics.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.consensus.ClusterNode;
import proglog.topics.TestTopics;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// Each node is a letter. The nodes `w` and `x` are down, `y` is being emptied, and `z` is full.
final class ExplicitAssignmentTest {

    private static final PartitionEntry NEW = PartitionEntry.newBuilder().setName("t").build();

    private final Placement placement = placement(CatalogueState.getDefaultInstance());
    private final PartitionEntry original = on("cab").founded(NEW, placement);

    private static Placement placement(CatalogueState all) {
        return new Placement(
                new Draft(all, new DiskRoom(_ -> Optional.empty())),
                Stream.of("abcdefwxyz".split(""))
                        .map(name -> new ClusterNode(name, name + ":1", name + ":2"))
                        .toList(),
                node -> !"wx".contains(node),
                node -> node.equals("z") ? 0 : 64,
                _ -> "",
                "y"::equals,
                _ -> Optional.empty(),
                _ -> List.of());
    }

    private static ExplicitAssignment on(String nodes) {
        return new ExplicitAssignment(List.of(nodes.split("")));
    }

    // A replica that leaves is in upper case.
    private static String nodes(PartitionEntry partition) {
        StringBuilder all = new StringBuilder();
        for (ReplicaEntry replica : partition.getReplicasList()) {
            char node = replica.getNode().charAt(0);
            all.append(replica.getIsLeaving() ? Character.toUpperCase(node) : node);
        }
        return all.toString();
    }

    private static PartitionEntry voting(PartitionEntry partition, String node) {
        return Assignments.with(partition, node, replica -> replica.setPhase(Phase.PHASE_VOTER));
    }

    private PartitionEntry cancelled(PartitionEntry partition) {
        return ExplicitAssignment.before(partition).reassigned(partition, placement);
    }

    @Test
    void foundsAPartitionInTheGivenOrder() {
        assertThat(nodes(original)).isEqualTo("cab");
        assertThat(original.getFoundersList())
                .map(one -> one.getRaftAddr())
                .containsExactly("c:1", "a:1", "b:1");
    }

    @ParameterizedTest
    @CsvSource({
        "ab, must name 3",
        "abcd, must name 3",
        "aab, more than once",
        "abq, not a node",
        "awx, majority",
        "aby, being emptied",
        "abz, no room"
    })
    void rejectsWhatIsNoValidPlacement(String nodes, String reason) {
        assertThatThrownBy(() -> on(nodes).founded(NEW, placement)).hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({"cab, cab", "abc, abc", "dab, dabC", "xeb, xebCA", "def, defCAB"})
    void reassignsAnyNumberOfReplicasIdempotently(String target, String moving) {
        PartitionEntry after = on(target).reassigned(original, placement);

        assertThat(nodes(after)).isEqualTo(moving);
        assertThat(after.getReplicasList())
                .allMatch(one -> one.getAwaitsSync() == one.getIsLeaving());
        assertThat(on(target).reassigned(after, placement)).isEqualTo(after);
    }

    @Test
    void aCancellationReturnsToTheOriginalReplicasAtEachStage() {
        PartitionEntry begun = on("deb").reassigned(original, placement);
        PartitionEntry voting = voting(voting(begun, "d"), "e");

        assertThat(nodes(cancelled(begun))).isEqualTo("cabDE");
        assertThat(nodes(cancelled(voting))).isEqualTo("cabDE");
        assertThat(nodes(cancelled(Assignments.without(voting, "c")))).isEqualTo("cabDE");
        assertThat(nodes(cancelled(on("fab").reassigned(voting, placement)))).isEqualTo("cabFDE");
    }

    @Test
    void cancelsAMoveThatTheClusterHasChosenTheNodeFor() {
        assertThat(ExplicitAssignment.before(placement.moved(original, "b", "")).nodes())
                .containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void cancelsNothingWithoutAMove() {
        PartitionEntry rebuilding =
                Assignments.with(original, "a", one -> one.setPhase(Phase.PHASE_FENCED));

        for (PartitionEntry partition :
                List.of(
                        original,
                        rebuilding,
                        cancelled(on("dab").reassigned(original, placement)))) {
            assertThatThrownBy(() -> ExplicitAssignment.before(partition))
                    .hasMessageContaining("no move");
        }
    }

    @Test
    void aCreationMovesThePartitionsThatItAdopts() {
        var all =
                CatalogueState.newBuilder()
                        .putPartitions("t", original.toBuilder().setIsImplicit(true).build());

        List<PartitionEntry> after =
                TestTopics.adopt(placement(all.build()), "t", on("dab"), on("fed"));

        assertThat(after).map(ExplicitAssignmentTest::nodes).containsExactly("dabC", "fed");
    }

    @Test
    void aStoredTopicWithAReservedNameStillGrows() {
        String name = "__consumer_offsets";
        var all =
                CatalogueState.newBuilder()
                        .putPartitions(name, original.toBuilder().setName(name).build());

        List<PartitionEntry> after = TestTopics.add(placement(all.build()), name, 1, 2, on("fed"));

        assertThat(after).map(ExplicitAssignmentTest::nodes).containsExactly("cab", "fed");
    }
}
