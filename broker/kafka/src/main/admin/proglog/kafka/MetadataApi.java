package proglog.kafka;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.MetadataRequest;
import proglog.Deadline;
import proglog.HostPort;
import proglog.LogUnavailableException;
import proglog.grpc.RejectedException;
import proglog.named.Need;
import proglog.named.TopicBatch;
import proglog.named.Topics;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;

/// Tells clients the brokers, the topics, and the leaders of partitions. Thread-safe.
///
/// @param autoCreated the partitions of a topic that is created because a client names it, or 0
record MetadataApi(Topics topics, int autoCreated, String clusterId) {

    private static final Duration REFRESH = Duration.ofMillis(500);
    private static final Duration ELECTION = Duration.ofSeconds(5);
    private static final Duration FIRST_LEADER = Duration.ofSeconds(2);
    private static final Duration POLL_PERIOD = Duration.ofMillis(10);
    private static final String NOT_CREATED = "the topic '%s' is not created on first use: %s";
    private static final short NAME_MAY_LACK_FROM = 12;

    // Every node takes changes of topics, so each names itself as the controller.
    MetadataResponseData describe(MetadataRequest request, Caller caller, Arrival arrival) {
        boolean isCurrent =
                KafkaErrors.ofTopic(() -> topics.refresh(Deadline.after(REFRESH))).isSuccess();
        boolean isUsable = isCurrent || topics.seemsCurrent();
        if (!isUsable && request.isAllTopics()) { // a list has no field for an error
            throw new LogUnavailableException(
                    "this node cannot list the topics, because it is partitioned or lagging");
        }
        List<MetadataRequestTopic> wanted =
                request.isAllTopics()
                        ? topics.all().keySet().stream()
                                .filter(caller::sees)
                                .map(name -> new MetadataRequestTopic().setName(name))
                                .toList()
                        : request.data().topics().stream()
                                .map(MetadataApi::plain)
                                .distinct()
                                .toList();
        boolean mayCreate = isCurrent && request.allowAutoTopicCreation() && !request.isAllTopics();
        Map<Uuid, String> names = namesById(wanted);
        awaitFirstLeaders(wanted.stream().map(topic -> name(topic, names)).toList(), caller);
        Brokers brokers = Brokers.of(topics, arrival);
        MetadataResponseData response =
                new MetadataResponseData()
                        .setClusterId(clusterId)
                        .setControllerId(brokers.id(topics.self()));
        if (request.data().includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(Operations.onCluster(caller));
        }
        for (Topics.Broker broker : brokers.listed()) {
            HostPort address = HostPort.parse(broker.address());
            response.brokers()
                    .add(
                            new MetadataResponseBroker()
                                    .setNodeId(brokers.id(broker.name()))
                                    .setRack(brokers.rack(broker.name()))
                                    .setHost(address.host())
                                    .setPort(address.port()));
        }
        List<MetadataResponseTopic> missing = new ArrayList<>();
        for (MetadataRequestTopic topic : wanted) {
            MetadataResponseTopic described =
                    describe(topic, name(topic, names), brokers, isCurrent, isUsable, caller);
            // As in Kafka, the response that creates a topic tells the client to ask again.
            if (mayCreate
                    && described.name() != null
                    && described.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
                missing.add(described);
            }
            if (request.data().includeTopicAuthorizedOperations()
                    && described.errorCode() == Errors.NONE.code()) {
                described.setTopicAuthorizedOperations(
                        Operations.onTopic(caller, described.name()));
            }
            if (described.name() == null && request.version() < NAME_MAY_LACK_FROM) {
                described.setName("");
            }
            // A list of all topics leaves out one that has been deleted meanwhile.
            if (!request.isAllTopics() || described.errorCode() == Errors.NONE.code()) {
                response.topics().add(described);
            }
        }
        if (autoCreated == 0) {
            missing.forEach(topic -> reportNotCreated(topic.name()));
        } else if (!missing.isEmpty()) {
            create(missing, caller);
        }
        return response;
    }

    // In Kafka a partition has a leader from its creation on. Some clients reject a whole response
    // for one partition without, even if that is of a topic which another client is creating.
    private void awaitFirstLeaders(List<String> wanted, Caller caller) {
        long now = System.currentTimeMillis();
        List<LogState> young =
                wanted.stream()
                        .flatMap(topic ->
                                topics.partitions(topic).stream()
                                        .filter(partition ->
                                                Math.abs(now - partition.getCreatedMillis())
                                                                < ELECTION.toMillis()
                                                        && caller.sees(topic)))
                        .toList();
        var _ =
                Deadline.after(FIRST_LEADER)
                        .poll(
                                POLL_PERIOD,
                                () ->
                                        young.stream()
                                                .allMatch(partition ->
                                                        topics.leader(partition).isPresent()));
    }

    // Without what does not count, so that no topic is described many times.
    private static MetadataRequestTopic plain(MetadataRequestTopic topic) {
        return topic.topicId().equals(Uuid.ZERO_UUID)
                ? new MetadataRequestTopic().setName(topic.name())
                : new MetadataRequestTopic().setTopicId(topic.topicId());
    }

    private Map<Uuid, String> namesById(List<MetadataRequestTopic> wanted) {
        Map<Uuid, String> names = new HashMap<>();
        if (wanted.stream().anyMatch(topic -> !topic.topicId().equals(Uuid.ZERO_UUID))) {
            topics.all().forEach((name, partitions) -> names.put(TopicIds.of(partitions), name));
        }
        return names;
    }

    private static String name(MetadataRequestTopic topic, Map<Uuid, String> names) {
        return topic.topicId().equals(Uuid.ZERO_UUID)
                ? Objects.requireNonNullElse(topic.name(), "")
                : names.getOrDefault(topic.topicId(), "");
    }

    private static void reportNotCreated(String topic) {
        String advice =
                DevAdvice.choose(
                        "start proglog dev without KAFKA_AUTO_CREATE_TOPICS_ENABLE=false",
                        "set kafka-auto-create");
        KafkaErrors.report(
                new ApiError(
                        Errors.POLICY_VIOLATION,
                        NOT_CREATED.formatted(topic, "run proglog topic create, or " + advice)));
    }

    private void create(List<MetadataResponseTopic> missing, Caller caller) {
        TopicBatch batch = topics.admin().batch(false);
        Items items = new Items();
        for (MetadataResponseTopic topic : missing) {
            items.add(
                    () -> {
                        caller.require(Need.CREATE_TOPIC, topic.name());
                        var outcome = batch.createOnFirstUse(topic.name(), autoCreated);
                        return () -> created(topic.name(), outcome);
                    },
                    error -> topic.setErrorCode(afterCreation(topic.name(), error).code()));
        }
        items.finish();
    }

    private static List<LogState> created(String topic, Supplier<List<LogState>> outcome) {
        try {
            return outcome.get();
        } catch (RejectedException reserved) {
            throw Errors.INVALID_TOPIC_EXCEPTION.exception(reserved.getMessage());
        } catch (StatusRuntimeException rejection) {
            if (rejection.getStatus().getCode() == Status.Code.ALREADY_EXISTS) {
                throw rejection;
            }
            // Clients retry any other error until their timeout.
            Errors code =
                    rejection.getCause() instanceof RejectedException
                            ? Errors.INVALID_TOPIC_EXCEPTION
                            : Errors.POLICY_VIOLATION;
            throw code.exception(
                    NOT_CREATED.formatted(topic, rejection.getStatus().getDescription()));
        }
    }

    // Returns the error for the client; another client may have created the topic first.
    private Errors afterCreation(String topic, ApiError error) {
        boolean isFinal =
                error.is(Errors.POLICY_VIOLATION)
                        || error.is(Errors.INVALID_TOPIC_EXCEPTION)
                        || error.is(Errors.TOPIC_AUTHORIZATION_FAILED);
        return isFinal && topics.partitions(topic).isEmpty()
                ? error.error()
                : Errors.LEADER_NOT_AVAILABLE;
    }

    // Only a current catalogue can say that there is no such topic.
    private MetadataResponseTopic describe(
            MetadataRequestTopic wanted,
            String name,
            Brokers brokers,
            boolean isCurrent,
            boolean isUsable,
            Caller caller) {
        boolean isById = !wanted.topicId().equals(Uuid.ZERO_UUID);
        MetadataResponseTopic topic =
                new MetadataResponseTopic()
                        .setName(isById ? null : name)
                        .setTopicId(wanted.topicId());
        ApiError error =
                KafkaErrors.ofTopic(() -> {
                    if (isById && !isCurrent && name.isEmpty()) {
                        throw Errors.LEADER_NOT_AVAILABLE.exception();
                    }
                    if (isById && name.isEmpty()) {
                        throw Errors.UNKNOWN_TOPIC_ID.exception("no topic has this id");
                    }
                    TopicsApi.requireName(name);
                    caller.requireToSee(name);
                    if (!isUsable || (!isCurrent && topics.partitions(name).isEmpty())) {
                        throw Errors.LEADER_NOT_AVAILABLE.exception();
                    }
                    List<LogState> partitions = KafkaErrors.partitions(topics, name);
                    topic.setName(name).setTopicId(TopicIds.of(partitions));
                    partitions.forEach(partition ->
                            topic.partitions()
                                    .add(
                                            describe(partition, brokers)
                                                    .setPartitionIndex(topic.partitions().size())));
                });
        return topic.setErrorCode(error.error().code());
    }

    private MetadataResponsePartition describe(LogState partition, Brokers brokers) {
        List<String> replicas = partition.getCopiesList().stream().map(CopyState::getNode).toList();
        MetadataResponsePartition result =
                new MetadataResponsePartition()
                        .setReplicaNodes(replicas.stream().map(brokers::id).toList())
                        .setIsrNodes(topics.inSync(partition).stream().map(brokers::id).toList())
                        .setOfflineReplicas(
                                replicas.stream()
                                        .filter(node -> !brokers.isListed(node))
                                        .map(brokers::id)
                                        .toList());
        Optional<Topics.Leader> leader = topics.leader(partition);
        if (leader.isPresent() && brokers.isListed(leader.get().name())) {
            return result.setLeaderId(brokers.id(leader.get().name()))
                    .setLeaderEpoch((int) leader.get().term());
        }
        boolean lacksListener = leader.filter(one -> brokers.lacksListener(one.name())).isPresent();
        Errors error = lacksListener ? Errors.LISTENER_NOT_FOUND : Errors.LEADER_NOT_AVAILABLE;
        return result.setLeaderId(-1).setErrorCode(error.code());
    }
}
