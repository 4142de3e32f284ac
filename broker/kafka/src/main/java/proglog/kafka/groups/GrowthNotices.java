package proglog.kafka.groups;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import proglog.topics.MetadataCache;
import proglog.topics.v1.PartitionEntry;

/// Makes a group's leader refresh its metadata when a topic that was created on first use has got
/// its real partitions. A group that subscribed before the explicit creation would otherwise ignore
/// those partitions for minutes. The coordinator's lock guards it.
public final class GrowthNotices {

    // A leader has read the metadata at most so long before its first heartbeat.
    private static final Duration JOINING = Duration.ofSeconds(10);

    private final MetadataCache metadata;
    private final boolean createsOnFirstUse;
    private final Map<ConsumerGroup, Long> knownMillis = new WeakHashMap<>();

    public GrowthNotices(MetadataCache metadata, boolean createsOnFirstUse) {
        this.metadata = metadata;
        this.createsOnFirstUse = createsOnFirstUse;
    }

    /// Closes the connection of `member` once after such growth, if it leads `group`. No error of a
    /// heartbeat makes a client refresh its metadata, but a lost connection does.
    void check(ConsumerGroup group, String member) {
        if (!createsOnFirstUse
                || group.generation().getMembersList().stream()
                        .limit(1)
                        .noneMatch(leader -> leader.getId().equals(member))) {
            return;
        }
        long known =
                knownMillis.computeIfAbsent(
                        group, _ -> System.currentTimeMillis() - JOINING.toMillis());
        long grown =
                CommitsApi.subscribed(group.subscriptions()).orElse(Set.of()).stream()
                        .flatMap(topic -> metadata.partition(topic, 0).stream())
                        .mapToLong(PartitionEntry::getGrownMillis)
                        .max()
                        .orElse(0);
        if (grown > known) {
            knownMillis.put(group, grown);
            throw new IllegalStateException(
                    "a topic of its group has new partitions; the client reconnects, and"
                            + " refreshes its metadata");
        }
    }
}
