package proglog.kafka;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import proglog.logs.v1.Retention;
import proglog.named.Topics;
import proglog.named.v1.LogState;

/// Shows and changes a [TopicConfig], and shows the [BrokerConfig]. For many threads.
///
/// @param autoCreated the partitions of a topic that is created on first use, or 0
record ConfigsApi(Topics topics, int autoCreated) {

    private static final byte TOPIC = ConfigResource.Type.TOPIC.id();
    private static final byte BROKER = ConfigResource.Type.BROKER.id();

    /// Whether the setting was chosen for its topic, as Kafka's protocol says that.
    static byte source(String name, String value, LogState usual) {
        boolean isChosen = isRetention(name) && !value.equals(TopicConfig.of(usual).get(name));
        return (isChosen ? ConfigSource.TOPIC_CONFIG : ConfigSource.DEFAULT_CONFIG).id();
    }

    private static boolean isRetention(String name) {
        return name.equals(TopicConfig.AGE) || name.equals(TopicConfig.BYTES);
    }

    DescribeConfigsResponseData describe(DescribeConfigsRequestData request, Caller caller) {
        DescribeConfigsResponseData answer = new DescribeConfigsResponseData();
        for (DescribeConfigsResource asked : request.resources().stream().distinct().toList()) {
            DescribeConfigsResult result =
                    new DescribeConfigsResult()
                            .setResourceType(asked.resourceType())
                            .setResourceName(asked.resourceName());
            ApiError error = KafkaErrors.ofTopic(() -> describe(asked, caller, result));
            answer.results()
                    .add(
                            result.setErrorCode(error.error().code())
                                    .setErrorMessage(error.message()));
        }
        return answer;
    }

    private void describe(
            DescribeConfigsResource asked, Caller caller, DescribeConfigsResult result) {
        List<String> wanted = Objects.requireNonNullElse(asked.configurationKeys(), List.of());
        // Without a name, it asks for what has been changed on all brokers.
        if (asked.resourceType() == BROKER && !asked.resourceName().isEmpty()) {
            BrokerConfig.of(topics.brokers().size(), autoCreated).stream()
                    .filter(one -> wanted.isEmpty() || wanted.contains(one.name()))
                    .forEach(result.configs()::add);
        }
        if (asked.resourceType() != TOPIC) {
            return;
        }
        caller.requireToSee(asked.resourceName());
        KafkaErrors.requireCurrent(topics);
        TopicConfig.of(KafkaErrors.partitions(topics, asked.resourceName()).getFirst())
                .forEach((name, value) -> {
                    if (wanted.isEmpty() || wanted.contains(name)) {
                        result.configs()
                                .add(
                                        new DescribeConfigsResourceResult()
                                                .setName(name)
                                                .setValue(value)
                                                .setReadOnly(!isRetention(name))
                                                .setConfigSource(
                                                        source(name, value, topics.usual())));
                    }
                });
    }

    /// The older request, after which what it does not name has its default.
    AlterConfigsResponseData replace(AlterConfigsRequestData request, Caller caller) {
        AlterConfigsResponseData answer = new AlterConfigsResponseData();
        for (var asked : request.resources()) {
            ApiError error =
                    change(
                            asked.resourceType(),
                            asked.resourceName(),
                            request.validateOnly(),
                            caller,
                            retention -> {
                                TopicConfig.reset(retention, TopicConfig.AGE, topics.usual());
                                TopicConfig.reset(retention, TopicConfig.BYTES, topics.usual());
                                asked.configs()
                                        .forEach(one ->
                                                TopicConfig.set(
                                                        retention, one.name(), one.value()));
                            });
            answer.responses()
                    .add(
                            new AlterConfigsResponseData.AlterConfigsResourceResponse()
                                    .setResourceType(asked.resourceType())
                                    .setResourceName(asked.resourceName())
                                    .setErrorCode(error.error().code())
                                    .setErrorMessage(error.message()));
        }
        return answer;
    }

    IncrementalAlterConfigsResponseData alter(
            IncrementalAlterConfigsRequestData request, Caller caller) {
        IncrementalAlterConfigsResponseData answer = new IncrementalAlterConfigsResponseData();
        for (var asked : request.resources()) {
            ApiError error =
                    change(
                            asked.resourceType(),
                            asked.resourceName(),
                            request.validateOnly(),
                            caller,
                            retention -> asked.configs().forEach(one -> alter(retention, one)));
            answer.responses()
                    .add(
                            new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                                    .setResourceType(asked.resourceType())
                                    .setResourceName(asked.resourceName())
                                    .setErrorCode(error.error().code())
                                    .setErrorMessage(error.message()));
        }
        return answer;
    }

    private void alter(
            Retention.Builder retention, IncrementalAlterConfigsRequestData.AlterableConfig one) {
        if (one.configOperation() == AlterConfigOp.OpType.SET.id()) {
            TopicConfig.set(retention, one.name(), one.value());
        } else if (one.configOperation() == AlterConfigOp.OpType.DELETE.id()) {
            TopicConfig.reset(retention, one.name(), topics.usual());
        } else {
            throw Errors.INVALID_CONFIG.exception("a setting can only be set or deleted");
        }
    }

    private ApiError change(
            byte type,
            String topic,
            boolean onlyChecks,
            Caller caller,
            Consumer<Retention.Builder> change) {
        return KafkaErrors.ofTopic(() -> {
            if (type != TOPIC) {
                throw Errors.INVALID_REQUEST.exception(
                        "only the settings of a topic can be changed");
            }
            LogState first = TopicsApi.managed(topics, topic, caller).getFirst();
            Retention.Builder retention = Retention.newBuilder();
            change.accept(retention);
            if (!onlyChecks) {
                topics.configure(first, retention.build());
            }
        });
    }
}
