package proglog.topics.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.consensus.ClusterNode;
import proglog.grpc.RejectedException;
import proglog.topics.TestTopics;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;

/// Placement with thousands of partitions.
final class ManyPartitionsTest {

    private static final List<ClusterNode> NODES =
            IntStream.range(0, 5)
                    .mapToObj(i -> new ClusterNode("n" + i, "h:1" + i, "h:2" + i))
                    .toList();
    private static final CatalogueState EMPTY = CatalogueState.getDefaultInstance();

    private static Placement placement(CatalogueState all) {
        return new Placement(
                new Draft(all, new DiskRoom(_ -> Optional.empty())),
                NODES,
                _ -> true,
                _ -> 4500,
                _ -> "",
                _ -> false,
                _ -> Optional.empty(),
                _ -> List.of());
    }

    private static CatalogueState created(CatalogueState all, String topic, int partitions) {
        Placement placement = placement(all);
        var _ = TestTopics.add(placement, topic, 0, partitions);
        return placement.all();
    }

    @Test
    void aWideTopicIsSpreadEvenly() {
        Placement placement = placement(created(EMPTY, "wide", 5000));

        assertThat(NODES)
                .allSatisfy(node -> {
                    assertThat(placement.replicasOn(node.name())).isEqualTo(3000);
                    assertThat(
                                    placement
                                            .draft()
                                            .othersLedBy(
                                                    node.name(),
                                                    PartitionEntry.getDefaultInstance()))
                            .isBetween(999, 1001);
                });
    }

    @Test
    void theTalliesOfADraftAreThoseOfItsCatalogue() {
        Placement placement = placement(created(created(EMPTY, "wide", 2000), "narrow", 7));
        for (PartitionEntry partition : placement.all().getPartitionsMap().values()) {
            placement = placement.with(placement.leftBy(partition, "n0"));
        }

        Draft counted = placement(placement.all()).draft();
        PartitionEntry one = placement.all().getPartitionsOrThrow("wide:5");
        for (ClusterNode each : NODES) {
            String node = each.name();
            assertThat(placement.replicasOn(node)).isEqualTo(counted.replicasOn(node));
            assertThat(placement.draft().replicasOn(node, "narrow"))
                    .isEqualTo(counted.replicasOn(node, "narrow"));
            assertThat(placement.draft().othersLedBy(node, one))
                    .isEqualTo(counted.othersLedBy(node, one));
        }
        assertThat(counted.othersLedBy("n0", one)).isZero();
    }

    @Test
    void aTopicBeyondTheLimitIsRejectedWithWhatFits() {
        assertThatThrownBy(() -> created(EMPTY, "wide", 10_000))
                .hasMessageContaining("only 7500 of 10000 partitions fit")
                .hasCauseInstanceOf(RejectedException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "a,a,0",
        "a:1,a,1",
        "a:9999,a,9999",
        "a:10000,a:10000,0",
        "a:0,a:0,0",
        "a:01,a:01,0",
        "a:,a:,0",
        ":1,:1,0",
        "a:+1,a:+1,0",
        "a:b:1,a:b:1,0",
        "kafka:groups,kafka:groups,0"
    })
    void aNameIsATopicAndAnIndex(String name, String topic, int index) {
        assertThat(PartitionNames.topic(name)).isEqualTo(topic);
        assertThat(PartitionNames.index(name)).isEqualTo(index);
    }
}
