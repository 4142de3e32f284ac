package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.topics.v1.Change;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Reseed;

/// The proposer draws the same number each time.
final class PartitionIdsTest {

    private static final long DRAWN = PartitionIds.of(7, 7);

    private Catalogue catalogue = new Catalogue(() -> {});
    private long index;

    private void apply(Change.Builder change) {
        catalogue.apply(++index, CommandKind.content(Catalogue.command(change.build())));
    }

    private Change.Builder change(int format) {
        return Change.newBuilder().setFormat(format).setPlacement(catalogue.state().getPlacement());
    }

    private static PartitionEntry proposed(String name, long id) {
        return PartitionEntry.newBuilder().setName(name).setId(id).build();
    }

    private long create(String name, int format) {
        apply(change(format).addPut(proposed(name, DRAWN)));
        return id(name);
    }

    private long create(String name) {
        return create(name, ClusterFormat.ALLOCATED_IDS);
    }

    private long id(String name) {
        return catalogue.find(name).orElseThrow().getId();
    }

    private void delete(String name, int format) {
        apply(change(format).addDelete(catalogue.find(name).orElseThrow()));
    }

    @Test
    void countsUpwardsAndSkipsTheIdOfADeletedPartition() {
        apply(change(8).addPut(proposed("a", DRAWN)).addPut(proposed("a:1", DRAWN)));
        assertThat(List.of(id("a"), id("a:1"))).containsExactly(DRAWN, DRAWN + 1);
        delete("a:1", 0);

        assertThat(create("b", 0)).as("the format stays").isEqualTo(DRAWN + 2);
    }

    @Test
    void aPartitionKeepsItsIdWhenItChanges() {
        var _ = create("a");

        apply(change(8).addPut(catalogue.find("a").orElseThrow().toBuilder().setRetainBytes(1)));

        assertThat(id("a")).isEqualTo(DRAWN);
    }

    @Test
    void aChangeThatFailsTakesNoIdAndBeginsNoFormat() {
        apply(change(8).setPlacement(99).addPut(proposed("a", DRAWN)));

        assertThat(catalogue.state().getSerializedSize()).isZero();
    }

    @Test
    void avoidsAllIdsThatAnEarlierVersionMayHaveDrawn() {
        assertThat(create("old", 0)).isEqualTo(DRAWN);
        delete("old", 0);

        assertThat(create("new")).isEqualTo(PartitionIds.of(8, 7));
        assertThat(List.of(6, 7, 8, 9))
                .filteredOn(origin -> PartitionIds.isOwn(catalogue.state(), origin))
                .containsExactly(7, 8);
    }

    @Test
    void aRestoredCatalogueAvoidsTheIdsThatFollowedItsBackup() throws IOException {
        var _ = create("saved");
        var backup = catalogue.snapshot();
        assertThat(create("lost")).isEqualTo(DRAWN + 1);

        catalogue = new Catalogue(() -> {});
        catalogue.restore(backup);
        apply(Change.newBuilder().setReseed(Reseed.newBuilder().setNode("a")));

        assertThat(create("new")).isEqualTo(PartitionIds.of(8, 7));
        assertThat(id("saved")).isEqualTo(DRAWN);
    }

    @Test
    void aSeriesEndsWithItsOrigin() {
        apply(change(8).addPut(proposed("last", Long.MAX_VALUE)));
        apply(change(8).addPut(proposed("next", Long.MAX_VALUE)));

        assertThat(id("last")).isEqualTo(Long.MAX_VALUE);
        assertThat(id("next")).isEqualTo(PartitionIds.of(1, -1));
    }

    @Test
    void findsAnIdThatAnEarlierVersionHasRepeatedAndRemembersIt() {
        assertThat(List.of(create("salaries", 0), create("clicks", 0))).containsOnly(DRAWN);
        assertThat(catalogue.sharedIds().advice())
                .singleElement()
                .asString()
                .startsWith(
                        "the partitions 'clicks' and 'salaries' have the same id 0000000700000007");

        delete("clicks", ClusterFormat.ALLOCATED_IDS);

        assertThat(catalogue.sharedIds().isShared(DRAWN)).isFalse();
        assertThat(catalogue.sharedIds().wasEverShared(DRAWN)).isTrue();
    }
}
