package proglog.kafka.admin;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import proglog.Deadline;
import proglog.kafka.network.Brokers;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.topics.ClusterAdmin;
import proglog.topics.LocalReplicas;
import proglog.topics.MetadataCache;
import proglog.topics.TopicBatch;
import proglog.topics.access.Need;
import proglog.topics.v1.PartitionEntry;

/// Begins and cancels the moves of replicas that a client asks for. Thread-safe.
record ReassignmentsApi(MetadataCache metadata, LocalReplicas replicas, ClusterAdmin admin) {

    /// As in Kafka, each partition has a result of its own, and the response waits for no move.
    AlterPartitionReassignmentsResponseData alter(
            AlterPartitionReassignmentsRequestData request, Caller caller) {
        caller.require(Need.MOVE_SOME_TOPIC);
        Deadline deadline =
                Deadline.after(
                        Duration.ofMillis(
                                Math.clamp(
                                        request.timeoutMs(),
                                        Limits.PATIENCE.toMillis(),
                                        Limits.IDLE.toMillis())));
        TopicBatch batch = admin.batch(false, deadline, Optional.empty());
        ApiError stale = KafkaErrors.ofTopic(batch::refresh);
        if (stale.isFailure()) {
            throw stale.exception();
        }
        boolean mayResize = request.allowReplicationFactorChange();
        var response =
                new AlterPartitionReassignmentsResponseData()
                        .setAllowReplicationFactorChange(mayResize)
                        .setErrorMessage(null);
        Items items = new Items();
        for (var topic : request.topics()) {
            var ofTopic = new ReassignableTopicResponse().setName(topic.name());
            response.responses().add(ofTopic);
            for (ReassignablePartition wanted : topic.partitions()) {
                int index = wanted.partitionIndex();
                var result = new ReassignablePartitionResponse().setPartitionIndex(index);
                ofTopic.partitions().add(result);
                items.add(
                        () -> alter(managed(topic.name(), index, caller), wanted, mayResize, batch),
                        error ->
                                result.setErrorCode(error.error().code())
                                        .setErrorMessage(error.message()));
            }
        }
        items.finish();
        return response;
    }

    private PartitionEntry managed(String topic, int index, Caller caller) {
        caller.require(Need.MOVE_TOPIC, topic);
        caller.meet(topic, index);
        return metadata.partition(topic, index)
                .orElseThrow(Errors.UNKNOWN_TOPIC_OR_PARTITION::exception);
    }

    private Supplier<?> alter(
            PartitionEntry partition,
            ReassignablePartition wanted,
            boolean mayResize,
            TopicBatch batch) {
        if (wanted.replicas() == null) {
            return batch.cancelReassignment(partition);
        }
        List<String> nodes =
                new BrokerLists(Brokers.of(metadata)).nodes(wanted.replicas(), partition);
        long present =
                partition.getReplicasList().stream().filter(one -> !one.getIsLeaving()).count();
        if (!mayResize && nodes.size() != present) {
            throw Errors.INVALID_REPLICATION_FACTOR.exception(
                    "the replication factor would change from %s to %s"
                            .formatted(present, nodes.size()));
        }
        return batch.reassign(partition, nodes);
    }

    /// A node has one log directory, so a replica is either there already or cannot go there.
    /// Kafka's tool names that directory in the assignment that it prints for a rollback.
    AlterReplicaLogDirsResponseData alterDirectories(
            AlterReplicaLogDirsRequestData request, Caller caller) {
        caller.require(Need.MOVE_SOME_TOPIC);
        var response = new AlterReplicaLogDirsResponseData();
        for (var directory : request.dirs()) {
            for (var topic : directory.topics()) {
                var ofTopic = new AlterReplicaLogDirTopicResult().setTopicName(topic.name());
                response.results().add(ofTopic);
                for (int index : topic.partitions()) {
                    ApiError error =
                            KafkaErrors.ofTopic(() ->
                                    requireIn(
                                            directory.path(),
                                            managed(topic.name(), index, caller)));
                    ofTopic.partitions()
                            .add(
                                    new AlterReplicaLogDirPartitionResult()
                                            .setPartitionIndex(index)
                                            .setErrorCode(error.error().code()));
                }
            }
        }
        return response;
    }

    private void requireIn(String directory, PartitionEntry partition) {
        Path own = replicas.directory();
        if (!own.toString().equals(directory)) {
            throw Errors.LOG_DIR_NOT_FOUND.exception("this node's only log directory is " + own);
        }
        if (partition.getReplicasList().stream()
                .noneMatch(one -> one.getNode().equals(metadata.self()))) {
            throw Errors.REPLICA_NOT_AVAILABLE.exception(); // which the tool retries
        }
    }
}
