package proglog.kafka.admin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.kafka.network.Brokers;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.InjectedError;
import proglog.kafka.protocol.InjectedError.Place;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.TopicIds;
import proglog.topics.MetadataCache;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;

/// Describes topics to the client of one request, as far as the node can vouch for them.
///
/// @param isCurrent whether a majority has confirmed the catalogue for this request
/// @param isUsable whether the node may respond from its catalogue all the same
record TopicView(MetadataCache metadata, Caller caller, boolean isCurrent, boolean isUsable) {

    /// For so long a request waits for the first leaders of new partitions.
    static final Duration FIRST_LEADER = Duration.ofSeconds(2);

    private static final Duration REFRESH = Duration.ofMillis(500);
    private static final Duration ELECTION = Duration.ofSeconds(5);
    private static final Duration POLL_PERIOD = Duration.ofMillis(10);

    static TopicView refresh(MetadataCache metadata, Caller caller) {
        boolean isCurrent =
                KafkaErrors.ofTopic(() -> metadata.refresh(Deadline.after(REFRESH))).isSuccess();
        return new TopicView(metadata, caller, isCurrent, isCurrent || metadata.seemsCurrent());
    }

    /// The sorted names of all topics that the client may see.
    List<String> names() {
        requireUsable();
        return metadata.all().keySet().stream().filter(caller::sees).toList();
    }

    // This closes the connection, and the client asks another node. With an error on a topic,
    // librdkafka would take the topic for absent, and its group would assign no partition.
    private void requireUsable() {
        if (!isUsable) {
            throw new LogUnavailableException(
                    "this node cannot describe topics, because it is partitioned or lagging");
        }
    }

    /// In Kafka a partition has a leader from its creation on. Some clients reject a whole response
    /// for one partition without, even if that is of a topic which another client is creating.
    void awaitFirstLeaders(List<String> wanted, Deadline deadline) {
        long now = System.currentTimeMillis();
        List<PartitionEntry> young =
                wanted.stream()
                        .flatMap(topic ->
                                metadata.partitions(topic).stream()
                                        .filter(partition ->
                                                Math.abs(now - partition.getCreatedMillis())
                                                                < ELECTION.toMillis()
                                                        && caller.sees(topic)))
                        .toList();
        var _ =
                deadline.poll(
                        POLL_PERIOD,
                        () -> young.stream().allMatch(one -> metadata.leader(one).isPresent()));
    }

    /// Describes the topic `name`. Only a current catalogue can say that there is no such topic.
    MetadataResponseTopic describe(String name, Brokers brokers) {
        requireUsable();
        var topic = new MetadataResponseTopic().setName(name);
        ApiError error =
                KafkaErrors.ofTopic(() -> {
                    TopicsApi.requireName(name);
                    List<PartitionEntry> partitions = metadata.partitions(name);
                    caller.requireToSee(name);
                    fill(topic, partitions, Errors.UNKNOWN_TOPIC_OR_PARTITION, brokers);
                });
        return topic.setErrorCode(error.error().code());
    }

    /// Describes the topic with this id, and no later topic of its name.
    MetadataResponseTopic describe(Uuid id, TopicIds ids, Brokers brokers) {
        requireUsable();
        var topic = new MetadataResponseTopic().setName(null).setTopicId(id);
        ApiError error =
                KafkaErrors.ofTopic(() -> {
                    List<PartitionEntry> partitions = ids.partitions(id);
                    if (!partitions.isEmpty()) {
                        caller.requireToSee(partitions.getFirst().getName());
                    }
                    fill(topic, partitions, Errors.UNKNOWN_TOPIC_ID, brokers);
                });
        return topic.setErrorCode(error.error().code());
    }

    private void fill(
            MetadataResponseTopic topic,
            List<PartitionEntry> partitions,
            Errors ifMissing,
            Brokers brokers) {
        if (partitions.isEmpty()) {
            throw (isCurrent ? ifMissing : Errors.LEADER_NOT_AVAILABLE).exception();
        }
        topic.setName(partitions.getFirst().getName()).setTopicId(TopicIds.of(partitions));
        boolean hasLeaders =
                caller.injected()
                        .filter(error ->
                                error.isAt(Place.LEADER, topic.name(), InjectedError.NO_PARTITION))
                        .isEmpty();
        for (PartitionEntry partition : partitions) {
            topic.partitions()
                    .add(
                            describe(partition, hasLeaders, brokers)
                                    .setPartitionIndex(topic.partitions().size()));
        }
    }

    private MetadataResponsePartition describe(
            PartitionEntry partition, boolean mayHaveLeader, Brokers brokers) {
        List<String> replicas =
                partition.getReplicasList().stream().map(ReplicaEntry::getNode).toList();
        MetadataResponsePartition result =
                new MetadataResponsePartition()
                        .setReplicaNodes(replicas.stream().map(brokers::id).toList())
                        .setIsrNodes(metadata.inSync(partition).stream().map(brokers::id).toList())
                        .setOfflineReplicas(
                                replicas.stream()
                                        .filter(node -> !brokers.isListed(node))
                                        .map(brokers::id)
                                        .toList());
        Optional<MetadataCache.Leader> leader =
                metadata.leader(partition).filter(_ -> mayHaveLeader);
        if (leader.isPresent() && brokers.isListed(leader.get().name())) {
            return result.setLeaderId(brokers.id(leader.get().name()))
                    .setLeaderEpoch((int) leader.get().term());
        }
        boolean lacksListener = leader.filter(one -> brokers.lacksListener(one.name())).isPresent();
        Errors error = lacksListener ? Errors.LISTENER_NOT_FOUND : Errors.LEADER_NOT_AVAILABLE;
        return result.setLeaderId(-1).setErrorCode(error.code());
    }
}
