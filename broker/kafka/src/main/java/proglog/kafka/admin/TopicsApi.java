package proglog.kafka.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import proglog.Deadline;
import proglog.kafka.network.Brokers;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.Repeats;
import proglog.kafka.protocol.TopicIds;
import proglog.topics.ClusterAdmin;
import proglog.topics.ConfigRepository;
import proglog.topics.MetadataCache;
import proglog.topics.TopicBatch;
import proglog.topics.access.Need;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.PartitionEntry;

/// Creates, grows and deletes topics. Thread-safe.
///
/// @param usualPartitions of a topic whose creator does not say
record TopicsApi(
        MetadataCache metadata, ConfigRepository configs, ClusterAdmin admin, int usualPartitions) {

    private static final int MAX_PARTITIONS = 10_000;
    private static final int NOT_SET = -1;

    CreateTopicsResponseData create(CreateTopicsRequestData request, Caller caller) {
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        TopicBatch batch = batch(request.validateOnly(), request.timeoutMs());
        Items items = new Items();
        var repeats = new Repeats<>("topic", request.topics().stream().map(CreatableTopic::name));
        for (CreatableTopic topic : request.topics()) {
            CreatableTopicResult result = new CreatableTopicResult().setName(topic.name());
            items.add(
                    () -> {
                        caller.require(Need.CREATE_TOPIC, topic.name());
                        repeats.requireOnce(topic.name());
                        return create(topic, batch, caller, result);
                    },
                    error ->
                            result.setErrorCode(error.error().code())
                                    .setErrorMessage(error.message()));
            if (response.topics().find(topic.name()) == null) {
                response.topics().add(result);
            }
        }
        items.finish();
        return response;
    }

    // The response must reach the client before it gives up.
    private TopicBatch batch(boolean onlyChecks, int timeoutMillis) {
        Deadline leaders =
                Deadline.after(Duration.ofMillis(timeoutMillis / 2)).atMost(Limits.PATIENCE);
        return admin.batch(onlyChecks, Deadline.never(), Optional.of(leaders));
    }

    static void requireName(String topic) {
        if (!PartitionNames.isTopic(topic)) {
            throw Errors.INVALID_TOPIC_EXCEPTION.exception(
                    "name a topic with 1 to 249 letters, digits, dots, hyphens and underscores");
        }
    }

    // Applications create their topics at every start and ignore only this error, so it comes
    // first.
    // Whether a topic that was created on first use can be adopted is decided later.
    private void requireNew(String topic) {
        if (metadata.partitions(topic).stream().anyMatch(partition -> !partition.getIsImplicit())) {
            throw Errors.TOPIC_ALREADY_EXISTS.exception(
                    "there is a topic '%s' already; choose another name, or delete it first"
                            .formatted(topic));
        }
    }

    private Supplier<?> create(
            CreatableTopic topic, TopicBatch batch, Caller caller, CreatableTopicResult result) {
        requireName(topic.name());
        batch.refresh();
        requireNew(topic.name());
        List<List<String>> replicas = assigned(topic);
        int nodes = metadata.brokers().size();
        if (topic.replicationFactor() != NOT_SET
                && (topic.replicationFactor() < 1 || topic.replicationFactor() > nodes)) {
            throw Errors.INVALID_REPLICATION_FACTOR.exception(
                    "the cluster has %s nodes; leave the replication factor out".formatted(nodes));
        }
        int usual = replicas.isEmpty() ? usualPartitions : replicas.size();
        int partitions = topic.numPartitions() == NOT_SET ? usual : topic.numPartitions();
        Map<String, String> settings = TopicConfig.read(topic.configs());
        requireGrowth(0, partitions);
        var created = batch.create(topic.name(), 0, partitions, settings, replicas);
        return () -> {
            PartitionEntry first = created.get().getFirst();
            result.setTopicId(TopicIds.of(List.of(first)));
            if (!caller.has(Need.SEE_TOPIC_SETTINGS, topic.name())) {
                return result.setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
            }
            return result.setNumPartitions(partitions)
                    .setReplicationFactor((short) Math.min(3, nodes))
                    .setConfigs(
                            configs.settings(first).stream()
                                    .map(one ->
                                            TopicConfig.created(
                                                    one, settings, configs.brokerSettings()))
                                    .toList());
        };
    }

    // Empty if the cluster is to place the replicas.
    private List<List<String>> assigned(CreatableTopic topic) {
        if (!topic.assignments().isEmpty()
                && (topic.numPartitions() != NOT_SET || topic.replicationFactor() != NOT_SET)) {
            throw Errors.INVALID_REQUEST.exception(
                    "with a replica assignment, the number of partitions and the replication factor"
                            + " must be -1");
        }
        return new BrokerLists(Brokers.of(metadata)).ofTopic(topic.assignments());
    }

    private List<List<String>> assigned(CreatePartitionsTopic topic, int added) {
        List<CreatePartitionsAssignment> wanted =
                Objects.requireNonNullElse(topic.assignments(), List.of());
        if (!wanted.isEmpty() && wanted.size() != added) {
            throw Errors.INVALID_REPLICA_ASSIGNMENT.exception(
                    "the topic gets %s more partitions, but the assignment names %s"
                            .formatted(added, wanted.size()));
        }
        BrokerLists lists = new BrokerLists(Brokers.of(metadata));
        return wanted.stream().map(one -> lists.nodes(one.brokerIds())).toList();
    }

    private static void requireGrowth(int from, int to) {
        if (to <= from || to > MAX_PARTITIONS) {
            throw (to <= from ? Errors.INVALID_PARTITIONS : Errors.POLICY_VIOLATION)
                    .exception(
                            "the topic has %s partitions, and the new count must be %s to %s"
                                    .formatted(from, from + 1, MAX_PARTITIONS));
        }
    }

    CreatePartitionsResponseData grow(CreatePartitionsRequestData request, Caller caller) {
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        TopicBatch batch = batch(request.validateOnly(), request.timeoutMs());
        Items items = new Items();
        var repeats =
                new Repeats<>("topic", request.topics().stream().map(CreatePartitionsTopic::name));
        for (CreatePartitionsTopic topic : request.topics()) {
            var result = new CreatePartitionsTopicResult().setName(topic.name());
            response.results().add(result);
            items.add(
                    () -> {
                        repeats.requireOnce(topic.name());
                        return grow(topic, batch, caller);
                    },
                    error -> {
                        Errors code =
                                error.is(Errors.TOPIC_ALREADY_EXISTS)
                                        ? Errors.INVALID_PARTITIONS
                                        : error.error();
                        result.setErrorCode(code.code()).setErrorMessage(error.message());
                    });
        }
        items.finish();
        return response;
    }

    private Supplier<?> grow(CreatePartitionsTopic topic, TopicBatch batch, Caller caller) {
        caller.require(Need.GROW_TOPIC, topic.name());
        batch.refresh();
        int before = KafkaErrors.partitions(metadata, topic.name()).size();
        requireGrowth(before, topic.count());
        List<List<String>> replicas = assigned(topic, topic.count() - before);
        return batch.create(topic.name(), before, topic.count(), Map.of(), replicas);
    }

    DeleteTopicsResponseData delete(DeleteTopicsRequestData request, Caller caller) {
        DeleteTopicsResponseData response = new DeleteTopicsResponseData();
        // Versions before 6 have only the names.
        List<DeleteTopicState> wanted = new ArrayList<>(request.topics());
        request.topicNames().forEach(name -> wanted.add(new DeleteTopicState().setName(name)));
        var repeats = new Repeats<>("topic", wanted.stream());
        TopicBatch batch = admin.batch(false);
        Items items = new Items();
        Map<Uuid, List<PartitionEntry>> byId = new HashMap<>(); // filled for the first id
        for (DeleteTopicState topic : new LinkedHashSet<>(wanted)) {
            var result =
                    new DeletableTopicResult().setName(topic.name()).setTopicId(topic.topicId());
            items.add(
                    () -> {
                        repeats.requireOnce(topic);
                        List<PartitionEntry> partitions = toDelete(topic, batch, byId, caller);
                        result.setName(partitions.getFirst().getName())
                                .setTopicId(TopicIds.of(partitions));
                        return batch.delete(partitions.getFirst());
                    },
                    error ->
                            result.setErrorCode(error.error().code())
                                    .setErrorMessage(error.message()));
            response.responses().add(result);
        }
        items.finish();
        return response;
    }

    private List<PartitionEntry> toDelete(
            DeleteTopicState topic,
            TopicBatch batch,
            Map<Uuid, List<PartitionEntry>> byId,
            Caller caller) {
        if ((topic.name() == null) == topic.topicId().equals(Uuid.ZERO_UUID)) {
            throw Errors.INVALID_REQUEST.exception("give either the name of a topic or its id");
        }
        if (topic.name() != null) {
            if (!caller.sees(topic.name())) { // and so must not learn whether the topic exists
                caller.require(Need.DELETE_TOPIC, topic.name());
                caller.require(Need.FIND_TOPIC_TO_DELETE, topic.name());
            }
            batch.refresh();
            List<PartitionEntry> named = KafkaErrors.partitions(metadata, topic.name());
            caller.require(Need.DELETE_TOPIC, topic.name());
            return named;
        }
        batch.refresh();
        if (byId.isEmpty()) {
            metadata.all().values().forEach(one -> byId.put(TopicIds.of(one), one));
        }
        List<PartitionEntry> partitions = byId.get(topic.topicId());
        if (partitions == null) {
            throw Errors.UNKNOWN_TOPIC_ID.exception("no topic has this id");
        }
        String name = partitions.getFirst().getName();
        try {
            caller.require(Need.DELETE_TOPIC, name);
        } catch (TopicAuthorizationException denied) { // whose message names the topic
            throw caller.sees(name) ? denied : Errors.TOPIC_AUTHORIZATION_FAILED.exception();
        }
        return partitions;
    }
}
