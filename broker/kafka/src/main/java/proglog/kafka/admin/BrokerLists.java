package proglog.kafka.admin;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.protocol.Errors;
import proglog.kafka.network.Brokers;
import proglog.topics.MetadataCache;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// Translates the lists of broker ids in replica assignments into the names of nodes. Immutable.
record BrokerLists(Brokers brokers) {

    /// The nodes of each partition of a new topic, in the order of the partitions.
    List<List<String>> ofTopic(Collection<CreatableReplicaAssignment> assignments) {
        List<CreatableReplicaAssignment> sorted =
                assignments.stream()
                        .sorted(Comparator.comparingInt(CreatableReplicaAssignment::partitionIndex))
                        .toList();
        for (int index = 0; index < sorted.size(); index++) {
            if (sorted.get(index).partitionIndex() != index) {
                throw Errors.INVALID_REPLICA_ASSIGNMENT.exception(
                        "the assignment must name each partition from 0 to %s once"
                                .formatted(sorted.size() - 1));
            }
        }
        return sorted.stream().map(one -> nodes(one.brokerIds())).toList();
    }

    /// The nodes of a new partition.
    List<String> nodes(List<Integer> ids) {
        return nodes(ids, PartitionEntry.getDefaultInstance());
    }

    /// The nodes for `partition`, which may keep a replica on a node that has left the cluster.
    List<String> nodes(List<Integer> ids, PartitionEntry partition) {
        List<String> known =
                Stream.concat(
                                brokers.nodes().stream().map(MetadataCache.Broker::name),
                                partition.getReplicasList().stream().map(ReplicaEntry::getNode))
                        .distinct()
                        .toList();
        return ids.stream().map(id -> node(id, known)).toList();
    }

    private String node(int id, List<String> known) {
        return known.stream()
                .filter(name -> brokers.id(name) == id)
                .findFirst()
                .orElseThrow(() ->
                        Errors.INVALID_REPLICA_ASSIGNMENT.exception(
                                "the assignment names the broker %s, but the brokers are %s"
                                        .formatted(id, known.stream().map(brokers::id).toList())));
    }
}
