package proglog.kafka.admin;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.MetadataRequest;
import proglog.Deadline;
import proglog.HostPort;
import proglog.grpc.RejectedException;
import proglog.kafka.network.Arrival;
import proglog.kafka.network.Brokers;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.DevAdvice;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Operations;
import proglog.kafka.protocol.TopicIds;
import proglog.topics.ClusterAdmin;
import proglog.topics.MetadataCache;
import proglog.topics.TopicBatch;
import proglog.topics.access.Need;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.PartitionEntry;

/// Tells clients the brokers, the topics, and the leaders of partitions. Thread-safe.
///
/// @param autoCreated the partitions of a topic that is created because a client names it, or 0
public record MetadataApi(
        MetadataCache metadata,
        ClusterAdmin admin,
        TopicIds ids,
        int autoCreated,
        String clusterId) {

    private static final String NOT_CREATED = "the topic '%s' is not created on first use: %s";
    private static final short NAME_MAY_LACK_FROM = 12;

    /// Rejects a client that means another cluster or broker, whose address this node has now. That
    /// client then begins again with its bootstrap servers (KIP-1242).
    public void requireIntended(ApiVersionsRequestData request) {
        boolean namesBroker = request.nodeId() != -1;
        if ((request.clusterId() != null) != namesBroker) {
            throw Errors.INVALID_REQUEST.exception(
                    "name both the cluster and the node, or neither");
        }
        if (namesBroker
                && (!clusterId.equals(request.clusterId())
                        || (metadata.awaitLoaded(Deadline.after(Duration.ZERO))
                                && request.nodeId() != Brokers.of(metadata).id(metadata.self())))) {
            throw Errors.REBOOTSTRAP_REQUIRED.exception(
                    "the client means the broker %s of the cluster '%s', which is not at this address"
                            .formatted(request.nodeId(), request.clusterId()));
        }
    }

    // Every node takes changes of topics, so each names itself as the controller.
    public MetadataResponseData describe(MetadataRequest request, Caller caller, Arrival arrival) {
        TopicView view = TopicView.refresh(metadata, caller);
        List<MetadataRequestTopic> wanted =
                request.isAllTopics()
                        ? view.names().stream()
                                .map(name -> new MetadataRequestTopic().setName(name))
                                .toList()
                        : request.data().topics().stream()
                                .map(MetadataApi::plain)
                                .distinct()
                                .toList();
        Deadline leaders = Deadline.after(TopicView.FIRST_LEADER);
        Map<String, Errors> notCreated =
                view.isCurrent() && request.allowAutoTopicCreation() && !request.isAllTopics()
                        ? createMissing(wanted, caller, leaders)
                        : Map.of();
        view.awaitFirstLeaders(wanted.stream().flatMap(this::name).toList(), leaders);
        Brokers brokers = Brokers.of(metadata, arrival);
        MetadataResponseData response =
                new MetadataResponseData()
                        .setClusterId(clusterId)
                        .setControllerId(brokers.id(metadata.self()));
        if (request.data().includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(Operations.onCluster(caller));
        }
        for (MetadataCache.Broker broker : brokers.listed()) {
            HostPort address = HostPort.parse(broker.address());
            response.brokers()
                    .add(
                            new MetadataResponseBroker()
                                    .setNodeId(brokers.id(broker.name()))
                                    .setRack(brokers.rack(broker.name()))
                                    .setHost(address.host())
                                    .setPort(address.port()));
        }
        for (MetadataRequestTopic topic : wanted) {
            MetadataResponseTopic described =
                    isById(topic)
                            ? view.describe(topic.topicId(), ids, brokers)
                            : view.describe(topic.name(), brokers);
            Errors error = Errors.forCode(described.errorCode());
            if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                described.setErrorCode(notCreated.getOrDefault(topic.name(), error).code());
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
        return response;
    }

    // Without what does not count, so that no topic is described many times.
    private static MetadataRequestTopic plain(MetadataRequestTopic topic) {
        return isById(topic)
                ? new MetadataRequestTopic().setTopicId(topic.topicId())
                : new MetadataRequestTopic().setName(Objects.requireNonNullElse(topic.name(), ""));
    }

    private static boolean isById(MetadataRequestTopic topic) {
        return !topic.topicId().equals(Uuid.ZERO_UUID);
    }

    private Stream<String> name(MetadataRequestTopic topic) {
        return isById(topic)
                ? ids.partitions(topic.topicId()).stream().limit(1).map(PartitionEntry::getName)
                : Stream.of(topic.name());
    }

    // Kafka responds before the topic exists, and its clients ask again after a backoff, if at all.
    // Returns the error for each topic that may still be missing afterwards.
    private Map<String, Errors> createMissing(
            List<MetadataRequestTopic> wanted, Caller caller, Deadline leaders) {
        List<String> missing =
                wanted.stream()
                        .map(MetadataRequestTopic::name)
                        .filter(name ->
                                PartitionNames.isTopic(name)
                                        && metadata.partition(name, 0).isEmpty())
                        .filter(caller::sees)
                        .toList();
        if (autoCreated == 0) {
            missing.forEach(MetadataApi::reportNotCreated);
            return Map.of();
        }
        return missing.isEmpty() ? Map.of() : create(missing, caller, leaders);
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

    private Map<String, Errors> create(List<String> missing, Caller caller, Deadline leaders) {
        TopicBatch batch = admin.batch(false, Deadline.never(), Optional.of(leaders));
        Map<String, Errors> errors = new HashMap<>();
        Items items = new Items();
        for (String topic : missing) {
            items.add(
                    () -> {
                        caller.require(Need.CREATE_TOPIC, topic);
                        var outcome = batch.createOnFirstUse(topic, autoCreated);
                        return () -> created(topic, outcome);
                    },
                    error -> errors.put(topic, afterCreation(error)));
        }
        items.finish();
        return errors;
    }

    private static List<PartitionEntry> created(
            String topic, Supplier<List<PartitionEntry>> outcome) {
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

    // The error of a topic that is missing after its creation has ended with `error`.
    private static Errors afterCreation(ApiError error) {
        boolean isFinal =
                error.is(Errors.POLICY_VIOLATION)
                        || error.is(Errors.INVALID_TOPIC_EXCEPTION)
                        || error.is(Errors.TOPIC_AUTHORIZATION_FAILED);
        return isFinal ? error.error() : Errors.LEADER_NOT_AVAILABLE;
    }
}
