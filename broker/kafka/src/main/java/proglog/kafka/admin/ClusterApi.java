package proglog.kafka.admin;

import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.EndpointType;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.NodeCollection;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import proglog.Deadline;
import proglog.HostPort;
import proglog.kafka.network.Arrival;
import proglog.kafka.network.Brokers;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Operations;
import proglog.topics.ClusterAdmin;
import proglog.topics.LocalReplicas;
import proglog.topics.MetadataCache;
import proglog.topics.access.Need;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Quorum;

/// Describes the brokers, this node's disk and the metadata quorum. Thread-safe.
record ClusterApi(
        MetadataCache metadata, LocalReplicas replicas, ClusterAdmin admin, String clusterId) {

    private static final Duration ELECTION = Duration.ofSeconds(5);
    private static final short QUORUM_NODES_FROM = 2;

    // Like Metadata, it needs no permission, and each node names itself as the controller.
    DescribeClusterResponseData describe(
            DescribeClusterRequestData request, Caller caller, Arrival arrival) {
        if (request.endpointType() != EndpointType.BROKER.id()) {
            throw Errors.MISMATCHED_ENDPOINT_TYPE.exception(
                    "Proglog has no separate controllers: use --bootstrap-server or"
                            + " bootstrap.servers");
        }
        Brokers brokers = Brokers.of(metadata, arrival);
        var response =
                new DescribeClusterResponseData()
                        .setClusterId(clusterId)
                        .setControllerId(brokers.id(metadata.self()));
        for (MetadataCache.Broker broker : brokers.nodes()) {
            boolean isFenced = !brokers.listed().contains(broker);
            if (!broker.address().isEmpty() && (!isFenced || request.includeFencedBrokers())) {
                HostPort address = HostPort.parse(broker.address());
                var described =
                        new DescribeClusterBroker()
                                .setBrokerId(brokers.id(broker.name()))
                                .setHost(address.host())
                                .setPort(address.port())
                                .setRack(brokers.rack(broker.name()))
                                .setIsFenced(isFenced);
                response.brokers().add(described);
            }
        }
        return request.includeClusterAuthorizedOperations()
                ? response.setClusterAuthorizedOperations(Operations.onCluster(caller))
                : response;
    }

    DescribeLogDirsResponseData logDirs(DescribeLogDirsRequestData request, Caller caller) {
        caller.require(Need.SEE_CLUSTER);
        File directory = replicas.directory().toFile();
        var result =
                new DescribeLogDirsResult()
                        .setLogDir(directory.getPath())
                        .setTotalBytes(directory.getTotalSpace())
                        .setUsableBytes(directory.getUsableSpace());
        var selected =
                PartitionSelection.of(
                        request.topics(), one -> one.topic(), one -> one.partitions());
        selected.resolve(metadata, caller)
                .forEach((topic, partitions) -> {
                    var described =
                            partitions.stream()
                                    .flatMap(index -> replica(topic, index).stream())
                                    .toList();
                    if (!described.isEmpty()
                            && (caller.has(Need.LIST_EVERYTHING) || caller.sees(topic))) {
                        result.topics()
                                .add(
                                        new DescribeLogDirsTopic()
                                                .setName(topic)
                                                .setPartitions(described));
                    }
                });
        return new DescribeLogDirsResponseData().setResults(List.of(result));
    }

    private Optional<DescribeLogDirsPartition> replica(String topic, int index) {
        Optional<PartitionEntry> partition = metadata.partition(topic, index);
        long end = partition.map(admin::leaderEnd).orElse(0L);
        return partition
                .flatMap(replicas::replica)
                .map(replica ->
                        new DescribeLogDirsPartition()
                                .setPartitionIndex(index)
                                .setPartitionSize(replica.getBytes())
                                .setOffsetLag(Math.max(0, end - replica.getNext())));
    }

    /// The default log replicates the catalogue, so its Raft group is the metadata quorum.
    DescribeQuorumResponseData quorum(
            DescribeQuorumRequestData request, short version, Caller caller, Arrival arrival) {
        caller.require(Need.SEE_CLUSTER);
        if (!request.equals(
                DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION))) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception();
        }
        var topic =
                new DescribeQuorumResponseData.TopicData()
                        .setTopicName(Topic.CLUSTER_METADATA_TOPIC_NAME);
        ApiError error =
                KafkaErrors.ofPartition(() ->
                        topic.partitions().add(described(admin.quorum(Deadline.after(ELECTION)))));
        return new DescribeQuorumResponseData()
                .setTopics(List.of(topic))
                .setNodes(version < QUORUM_NODES_FROM ? new NodeCollection() : endpoints(arrival))
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }

    private NodeCollection endpoints(Arrival arrival) {
        NodeCollection nodes = new NodeCollection();
        for (MetadataCache.Broker broker : Brokers.of(metadata, arrival).nodes()) {
            var node = new DescribeQuorumResponseData.Node().setNodeId(broker.id());
            HostPort.find(broker.address())
                    .ifPresent(address ->
                            node.listeners()
                                    .add(
                                            new DescribeQuorumResponseData.Listener()
                                                    .setName(arrival.listener().name())
                                                    .setHost(address.host())
                                                    .setPort(address.port())));
            nodes.add(node);
        }
        return nodes;
    }

    // Raft counts entries from 1 and Kafka from 0, so a last index equals an end offset.
    private DescribeQuorumResponseData.PartitionData described(Quorum quorum) {
        Brokers brokers = Brokers.of(metadata);
        List<ReplicaState> voters = new ArrayList<>();
        quorum.getLastIndexesMap()
                .forEach((name, last) ->
                        voters.add(
                                new ReplicaState()
                                        .setReplicaId(brokers.id(name))
                                        .setLogEndOffset(last == 0 ? -1 : last)));
        return new DescribeQuorumResponseData.PartitionData()
                .setLeaderId(brokers.id(quorum.getLeader()))
                .setLeaderEpoch((int) quorum.getTerm())
                .setHighWatermark(quorum.getCommitIndex())
                .setCurrentVoters(voters);
    }
}
