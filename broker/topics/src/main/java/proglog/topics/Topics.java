package proglog.topics;

import proglog.topics.access.StoredAccess;
import proglog.topics.replicas.Routes;

/// The parts of a node's topics. What wires a node or Kafka's port takes them from here, and gives
/// each handler those that it uses. All are thread-safe.
///
/// @param metadata the brokers, the topics, and the leaders of partitions
/// @param replicas those on this node
/// @param admin changes topics
/// @param configs the settings of the broker and of topics
/// @param groups the coordinator, and the groups that it stores
/// @param transactions also gives out the ids of producers
/// @param expiry the hold on deletion by age, and the retention of offsets
/// @param access the users and ACL rules that the cluster stores
public record Topics(
        MetadataCache metadata,
        LocalReplicas replicas,
        ClusterAdmin admin,
        ConfigRepository configs,
        GroupsPartition groups,
        Transactions transactions,
        Expiry expiry,
        StoredAccess access) {

    static Topics of(Routes routes, StoredAccess access) {
        MetadataCache metadata = new MetadataCache(routes);
        return new Topics(
                metadata,
                new LocalReplicas(routes),
                new ClusterAdmin(routes),
                new ConfigRepository(routes),
                new GroupsPartition(routes, metadata),
                new Transactions(routes),
                new Expiry(routes),
                access);
    }
}
