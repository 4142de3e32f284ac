package proglog.topics.catalogue;

import java.util.HexFormat;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.CatalogueStateOrBuilder;

/// Allocates the ids of partitions, as a part of the catalogue's state machine.
///
/// ```text
///   id: | 0 | origin: 31 bits | counter: 32 bits |
/// ```
///
/// The ids of a *series* have one origin, and count upwards. A new series takes an origin that the
/// catalogue has never had, so no id repeats, not even a random one from before
/// [ClusterFormat#ALLOCATED_IDS].
///
/// A restore or a recovery ends the series, because the former cluster may have continued it. That
/// cluster may also have begun a series of which this one knows nothing, so a series begins at 63
/// random bits. If two such series overlapped, a stale client or a copied directory of one cluster
/// could be taken for a partition of the other.
public final class PartitionIds {

    private PartitionIds() {}

    /// The upper half of `id`.
    public static int origin(long id) {
        return (int) (id >>> Integer.SIZE);
    }

    /// The id with these halves.
    static long of(int origin, int counter) {
        return (long) origin << Integer.SIZE | Integer.toUnsignedLong(counter);
    }

    /// Whether ids with `origin` are of the cluster with the catalogue `all`.
    public static boolean isOwn(CatalogueStateOrBuilder all, int origin) {
        return origin == all.getOrigin() || all.getOriginsList().contains(origin);
    }

    /// Returns the next id, and notes it in `all`.
    ///
    /// @param drawn a random number of the proposer, at which a new series begins
    static long allocate(CatalogueState.Builder all, long drawn) {
        long id = all.getLastId() + 1;
        if (all.getLastId() == 0 || origin(id) != origin(all.getLastId())) {
            int origin = origin(drawn) & Integer.MAX_VALUE;
            while (origin == 0 || isOwn(all, origin)) {
                origin = (origin + 1) & Integer.MAX_VALUE;
            }
            all.addOrigins(origin);
            id = of(origin, (int) drawn);
        }
        all.setLastId(id);
        return id;
    }

    /// Where a node keeps its replica of the partition `id`, below its data directory.
    public static String directory(long id) {
        return "logs/" + HexFormat.of().toHexDigits(id);
    }
}
