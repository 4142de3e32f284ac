package proglog.topics.catalogue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import proglog.Bytes;
import proglog.consensus.Share;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Change;

/// What the tests of other packages need of this package's hidden members.
public final class TestCatalogue {

    /// The format that a catalogue has as soon as a partition is compacted.
    public static final int FORMAT_OF_SETTINGS = ClusterFormat.SETTINGS;

    private TestCatalogue() {}

    /// Applies `command` as the entry `index` of the default log.
    public static void apply(Catalogue catalogue, long index, Bytes command) {
        catalogue.apply(index, CommandKind.content(command));
    }

    /// Applies `change` as format 7 did, so that a new partition keeps its id, and raises the
    /// format afterwards.
    public static void applyKeepingIds(Catalogue catalogue, long index, Change.Builder change) {
        CatalogueState before = catalogue.state().toBuilder().clearFormat().build();
        change.setPlacement(before.getPlacement());
        CatalogueState after =
                Catalogue.after(before, change.build(), index).toBuilder()
                        .setFormat(ClusterFormat.OLDEST)
                        .build();
        try {
            catalogue.restore(Map.of(CommandKind.CATALOGUE, after.toByteArray()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// The id that a catalogue with `origin` allocates for its partition number `counter`.
    public static long partitionId(int origin, int counter) {
        return PartitionIds.of(origin, counter);
    }

    /// `clock` after the restore of a backup that was taken at `millis`.
    public static AgeClock stopped(AgeClock clock, long millis) {
        return clock.stopped(millis);
    }

    /// The usage of `holdings` under other shares than a node's.
    public static double usage(Holdings holdings, long limit, Share ofPrincipal, Share ofFamily) {
        return holdings.usage(limit, ofPrincipal, ofFamily);
    }
}
