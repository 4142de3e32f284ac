package proglog.named;

import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import proglog.named.v1.CatalogueState;

/// The ids with which a change proposes its new partitions. Not thread-safe.
final class ProposedIds {

    private ProposedIds() {}

    /// For a catalogue that replaces them: see [PartitionIds].
    static LongSupplier forAllocation(RandomGenerator random) {
        return () -> random.nextLong(1, Long.MAX_VALUE);
    }

    /// For a cluster with a node of an earlier version, which stores an id as it is proposed and
    /// knows only one origin. No id is in `base`, and the change takes effect only if no other
    /// creation comes before it. The id of a deleted partition may return, and inherit its groups'
    /// offsets; the catalogue of that format has nothing to tell it by.
    static LongSupplier unusedIn(CatalogueState base, RandomGenerator random) {
        int origin =
                base.getPlacement() == 0 ? random.nextInt(1, Integer.MAX_VALUE) : base.getOrigin();
        Set<Long> taken = new HashSet<>();
        base.getLogsMap().values().forEach(partition -> taken.add(partition.getId()));
        return () -> {
            long id;
            do {
                id = PartitionIds.of(origin, random.nextInt());
            } while (!taken.add(id));
            return id;
        };
    }
}
