package proglog.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.logs.v1.Retention;
import proglog.named.Topics;
import proglog.named.v1.LogState;
import proglog.security.Action;

/// Creates, grows and deletes topics. For many threads.
///
/// @param usualPartitions of a topic whose creator does not say
record TopicsApi(Topics topics, int usualPartitions) {

    private static final int MAX_PARTITIONS = 10_000;
    private static final int NOT_SET = -1;

    CreateTopicsResponseData create(CreateTopicsRequestData request, Caller caller) {
        CreateTopicsResponseData answer = new CreateTopicsResponseData();
        Deadline leaders = forLeaders(request.timeoutMs());
        for (CreatableTopic topic : request.topics()) {
            CreatableTopicResult result = new CreatableTopicResult().setName(topic.name());
            ApiError error =
                    KafkaErrors.ofTopic(() -> {
                        caller.requireOnTopic(topic.name(), Action.MANAGE);
                        requireOnce(request.topics().findAll(topic.name()).size());
                        create(topic, request.validateOnly(), leaders, result);
                    });
            if (answer.topics().find(topic.name()) == null) {
                answer.topics()
                        .add(
                                result.setErrorCode(error.error().code())
                                        .setErrorMessage(error.message()));
            }
        }
        return answer;
    }

    // The answer must reach the client before it gives up.
    private static Deadline forLeaders(int timeoutMillis) {
        return Deadline.after(Duration.ofMillis(timeoutMillis / 2)).atMost(Limits.PATIENCE);
    }

    private static void requireOnce(int times) {
        if (times > 1) {
            throw Errors.INVALID_REQUEST.exception("the request names the topic twice");
        }
    }

    private void create(
            CreatableTopic topic,
            boolean onlyChecks,
            Deadline leaders,
            CreatableTopicResult result) {
        if (!Topics.isName(topic.name())) {
            throw Errors.INVALID_TOPIC_EXCEPTION.exception(
                    "use 1 to 249 letters, digits, dots, hyphens and underscores");
        }
        requireNoAssignments(topic.assignments());
        int nodes = topics.brokers().size();
        if (topic.replicationFactor() != NOT_SET
                && (topic.replicationFactor() < 1 || topic.replicationFactor() > nodes)) {
            throw Errors.INVALID_REPLICATION_FACTOR.exception(
                    "the cluster has %s nodes; leave the replication factor out".formatted(nodes));
        }
        int partitions = topic.numPartitions() == NOT_SET ? usualPartitions : topic.numPartitions();
        Retention.Builder retention = Retention.newBuilder();
        topic.configs()
                .forEach(config -> TopicConfig.set(retention, config.name(), config.value()));
        add(topic.name(), 0, partitions, retention.build(), onlyChecks, leaders);
        result.setNumPartitions(partitions).setReplicationFactor((short) Math.min(3, nodes));
        List<LogState> created = topics.partitions(topic.name());
        if (!created.isEmpty()) {
            result.setTopicId(MetadataApi.id(created));
            TopicConfig.of(created.getFirst())
                    .forEach((name, value) ->
                            result.configs()
                                    .add(
                                            new CreatableTopicConfigs()
                                                    .setName(name)
                                                    .setValue(value)
                                                    .setConfigSource(
                                                            ConfigsApi.source(
                                                                    name, value, topics.usual()))));
        }
    }

    private static void requireNoAssignments(@Nullable Collection<?> assignments) {
        if (assignments != null && !assignments.isEmpty()) {
            throw Errors.INVALID_REPLICA_ASSIGNMENT.exception(
                    "Proglog places the copies itself; proglog log move moves one");
        }
    }

    private void add(
            String topic,
            int from,
            int to,
            Retention retention,
            boolean onlyChecks,
            Deadline leaders) {
        if (to <= from || to > MAX_PARTITIONS) {
            throw Errors.INVALID_PARTITIONS.exception(
                    "the topic has %s partitions, and can get %s to %s"
                            .formatted(from, from + 1, MAX_PARTITIONS));
        }
        if (onlyChecks) {
            topics.check(topic, from, to, retention);
        } else {
            topics.create(topic, from, to, retention, leaders);
        }
    }

    CreatePartitionsResponseData grow(CreatePartitionsRequestData request, Caller caller) {
        CreatePartitionsResponseData answer = new CreatePartitionsResponseData();
        Deadline leaders = forLeaders(request.timeoutMs());
        for (CreatePartitionsTopic topic : request.topics()) {
            ApiError error =
                    KafkaErrors.ofTopic(() -> {
                        int before = managed(topics, topic.name(), caller).size();
                        requireOnce(request.topics().findAll(topic.name()).size());
                        requireNoAssignments(topic.assignments());
                        add(
                                topic.name(),
                                before,
                                topic.count(),
                                Retention.getDefaultInstance(),
                                request.validateOnly(),
                                leaders);
                    });
            Errors code =
                    error.is(Errors.TOPIC_ALREADY_EXISTS)
                            ? Errors.INVALID_PARTITIONS
                            : error.error();
            answer.results()
                    .add(
                            new CreatePartitionsTopicResult()
                                    .setName(topic.name())
                                    .setErrorCode(code.code())
                                    .setErrorMessage(error.message()));
        }
        return answer;
    }

    /// The present partitions of `topic`, which `caller` may manage.
    static List<LogState> managed(Topics topics, String topic, Caller caller) {
        caller.requireOnTopic(topic, Action.MANAGE);
        topics.refresh(Deadline.never());
        return KafkaErrors.partitions(topics, topic);
    }

    DeleteTopicsResponseData delete(DeleteTopicsRequestData request, Caller caller) {
        DeleteTopicsResponseData answer = new DeleteTopicsResponseData();
        for (String topic : new LinkedHashSet<>(request.topicNames())) {
            ApiError error =
                    KafkaErrors.ofTopic(
                            () -> topics.delete(managed(topics, topic, caller).getFirst()));
            answer.responses()
                    .add(
                            new DeletableTopicResult()
                                    .setName(topic)
                                    .setErrorCode(error.error().code())
                                    .setErrorMessage(error.message()));
        }
        return answer;
    }
}
