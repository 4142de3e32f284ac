package proglog.topics.replicas;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.Meter;
import proglog.observability.Series;
import proglog.storage.SegmentInfo;
import proglog.storage.StorageListener;
import proglog.topics.partition.Traffic;
import proglog.topics.v1.PartitionEntry;

/// Measures the syncs and segments of all replicas on a node, which share a disk. Thread-safe.
public final class DiskMetrics implements StorageListener {

    private final DoubleHistogram syncs;
    private final LongCounter synced;
    private final LongCounter rolls;
    private final LongCounter drops;

    public DiskMetrics(Meter meter) {
        syncs = Series.SYNC_DURATION.histogram(meter, Traffic.name(Series.SYNC_DURATION));
        synced = counter(meter, Series.SYNCED);
        rolls = counter(meter, Series.ROLLS);
        drops = counter(meter, Series.DROPS);
    }

    private static LongCounter counter(Meter meter, Series like) {
        LongCounter counter =
                meter.counterBuilder(Traffic.name(like))
                        .setUnit(like.unit())
                        .setDescription(like.description())
                        .build();
        counter.add(0); // so that its first event is an increase
        return counter;
    }

    public static LongCounter damaged(Meter meter) {
        return meter.counterBuilder("proglog.logs.damaged")
                .setUnit("{copy}")
                .setDescription("Replicas whose files were set aside as corrupt")
                .build();
    }

    /// Counts that the replica of `partition` on this node was corrupt, and is being replaced.
    static void countDamage(Meter meter, PartitionEntry partition) {
        damaged(meter)
                .add(1, Attributes.of(AttributeKey.stringKey("proglog.log"), partition.getName()));
    }

    @Override
    public void synced(long bytes, long nanos) {
        syncs.record(nanos / Traffic.NANOS_PER_SECOND);
        synced.add(bytes);
    }

    @Override
    public void rolled(SegmentInfo full) {
        rolls.add(1);
    }

    @Override
    public void dropped(SegmentInfo oldest) {
        drops.add(1);
    }
}
