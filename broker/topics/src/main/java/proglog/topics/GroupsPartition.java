package proglog.topics;

import java.util.List;
import java.util.Optional;
import proglog.Deadline;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.groups.GroupStore;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.PartitionEntry;

/// The partition `kafka:groups`, which is Kafka's `__consumer_offsets`. Its leader is the
/// coordinator of all groups and transactions. Thread-safe.
public final class GroupsPartition {

    private final Routes routes;
    private final MetadataCache metadata;
    private final TopicChanges changes;

    GroupsPartition(Routes routes, MetadataCache metadata) {
        this.routes = routes;
        this.metadata = metadata;
        this.changes = new TopicChanges(routes);
    }

    /// The group coordinator. The first call in a cluster creates the groups' partition.
    public Optional<MetadataCache.Leader> coordinator(Deadline deadline) {
        if (!exists()) {
            var _ = changes.batch(deadline).create(GroupsGuard.CREATION).get();
        }
        return entry().filter(partition -> changes.awaitLeaders(List.of(partition), deadline))
                .flatMap(metadata::leader);
    }

    /// Whether the cluster has a partition of consumer groups.
    public boolean exists() {
        return entry().isPresent();
    }

    /// The consumer groups, if this node is the group coordinator.
    public Optional<GroupStore> led() {
        return entry().flatMap(routes::leading).map(Replica::groups);
    }

    private Optional<PartitionEntry> entry() {
        return routes.node().catalogue().find(PartitionNames.GROUPS);
    }
}
