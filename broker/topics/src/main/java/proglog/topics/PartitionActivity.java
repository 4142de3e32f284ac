package proglog.topics;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.cluster.Risks;

/// What the metrics remember of one partition between two readings, so that they measure it again
/// only after a change. Not thread-safe.
final class PartitionActivity {

    private static final Duration BUSY = Duration.ofMinutes(10);

    private List<?> healthBasis = List.of();
    private Health health = new Health(0, List.of());
    private @Nullable Object progress;
    private long busyUntilNanos;
    private long bytes = -1; // unknown

    /// @param missing how many more replicas should be in sync
    record Health(int missing, List<Risks.Reason> risks) {

        boolean isSound() {
            return missing <= 0 && risks.isEmpty();
        }
    }

    /// All that the [Health] of any partition depends on, besides its own replicas.
    static List<?> cluster(NodeStatuses reports) {
        return Risks.basis(reports.names(), reports.zones(), reports::of);
    }

    /// The health of the partition of `replicas` in the [#cluster].
    Health health(ReplicaSet replicas, List<?> cluster, Supplier<Risks> risks) {
        List<?> basis = List.of(replicas.basis(), cluster);
        if (!basis.equals(healthBasis)) {
            health = new Health(replicas.missing(), List.copyOf(risks.get().all().keySet()));
        }
        healthBasis = basis;
        return health;
    }

    /// Whether the replica's progress has changed within the last minutes.
    ///
    /// @param now equal to the last call's unless records were appended, read or removed since
    /// @param wasUsed decides in the first call
    boolean isBusy(Object now, boolean wasUsed, long nanos) {
        if (!now.equals(progress)) {
            busyUntilNanos = progress != null || wasUsed ? nanos + BUSY.toNanos() : nanos;
            progress = now;
        }
        boolean isBusy = busyUntilNanos - nanos > 0;
        bytes = isBusy ? -1 : bytes;
        return isBusy;
    }

    /// The size of the replica, which is measured once after it has ceased to be busy.
    long idleBytes(LongSupplier measure) {
        bytes = bytes < 0 ? measure.getAsLong() : bytes;
        return bytes;
    }
}
