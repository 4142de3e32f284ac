package proglog.kafka.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.ListConfigResourcesRequest;
import proglog.Deadline;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Repeats;
import proglog.topics.ClusterAdmin;
import proglog.topics.ConfigRepository;
import proglog.topics.MetadataCache;
import proglog.topics.TopicBatch;
import proglog.topics.access.Need;
import proglog.topics.catalogue.TopicSetting;
import proglog.topics.v1.PartitionEntry;

/// Shows and changes a [TopicConfig] or a [GroupConfig], and shows the [BrokerConfig]. Thread-safe.
///
/// @param broker describes this node's own settings
record ConfigsApi(
        MetadataCache metadata, ConfigRepository configs, ClusterAdmin admin, BrokerConfig broker) {

    private static final byte TOPIC = ConfigResource.Type.TOPIC.id();
    private static final byte BROKER = ConfigResource.Type.BROKER.id();
    private static final byte GROUP = ConfigResource.Type.GROUP.id();

    private record Resource(byte type, String name) {}

    private record Alteration(
            Resource resource, Collection<AlterableConfig> operations, boolean resetsOthers) {

        void applyTo(Map<String, String> chosen, List<TopicSetting> all) {
            if (resetsOthers) {
                chosen.clear();
            }
            TopicConfig.alter(chosen, operations, all);
        }
    }

    DescribeConfigsResponseData describe(DescribeConfigsRequestData request, Caller caller) {
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        var once = new FutureTask<>(() -> KafkaErrors.requireCurrent(metadata), true);
        Runnable refresh =
                () -> {
                    once.run();
                    var _ = Deadline.never().await(once);
                };
        for (DescribeConfigsResource resource : request.resources().stream().distinct().toList()) {
            DescribeConfigsResult result =
                    new DescribeConfigsResult()
                            .setResourceType(resource.resourceType())
                            .setResourceName(resource.resourceName());
            ApiError error =
                    KafkaErrors.ofTopic(() ->
                            describe(resource, request.includeSynonyms(), caller, refresh, result));
            if (!request.includeDocumentation()) {
                result.configs().forEach(one -> one.setDocumentation(null));
            }
            response.results()
                    .add(
                            result.setErrorCode(error.error().code())
                                    .setErrorMessage(error.message()));
        }
        return response;
    }

    private void describe(
            DescribeConfigsResource resource,
            boolean withSynonyms,
            Caller caller,
            Runnable refresh,
            DescribeConfigsResult result) {
        List<String> wanted = Objects.requireNonNullElse(resource.configurationKeys(), List.of());
        if (resource.resourceType() == GROUP) {
            caller.require(Need.SEE_GROUP_SETTINGS, resource.resourceName());
            GroupConfig group =
                    new GroupConfig(metadata, configs.brokerSettings(), resource.resourceName());
            refresh.run();
            group.describe(withSynonyms).stream()
                    .filter(one -> wanted.isEmpty() || wanted.contains(one.name()))
                    .forEach(result.configs()::add);
        } else if (resource.resourceType() != TOPIC) {
            caller.require(Need.SEE_BROKER_SETTINGS);
        }
        // Without a name, it asks for what has been changed on all brokers.
        if (resource.resourceType() == BROKER && !resource.resourceName().isEmpty()) {
            broker.describe(resource.resourceName(), withSynonyms).stream()
                    .filter(one -> wanted.isEmpty() || wanted.contains(one.name()))
                    .forEach(result.configs()::add);
        }
        if (resource.resourceType() != TOPIC) {
            return;
        }
        caller.require(Need.SEE_TOPIC_SETTINGS, resource.resourceName());
        TopicsApi.requireName(resource.resourceName());
        refresh.run();
        configs
                .settings(KafkaErrors.partitions(metadata, resource.resourceName()).getFirst())
                .stream()
                .filter(one -> wanted.isEmpty() || wanted.contains(one.name()))
                .forEach(one ->
                        result.configs()
                                .add(
                                        TopicConfig.described(
                                                one,
                                                ConfigSource.TOPIC_CONFIG,
                                                configs.brokerSettings(),
                                                withSynonyms)));
    }

    /// Lists the topics, the brokers, and the groups that have settings.
    ListConfigResourcesResponseData list(ListConfigResourcesRequest request, Caller caller) {
        caller.require(Need.SEE_BROKER_SETTINGS);
        List<Byte> types = request.data().resourceTypes();
        if (!request.supportedResourceTypes().containsAll(types)) {
            throw Errors.UNSUPPORTED_VERSION.exception("a type of resource is unknown");
        }
        // The request has no error that a client would retry, so a node responds with what it
        // knows.
        var _ = KafkaErrors.ofTopic(() -> KafkaErrors.requireCurrent(metadata));
        var response = new ListConfigResourcesResponseData();
        for (byte type : types.isEmpty() ? request.supportedResourceTypes() : Set.copyOf(types)) {
            names(type)
                    .sorted()
                    .map(name ->
                            new ListConfigResourcesResponseData.ConfigResource()
                                    .setResourceType(type)
                                    .setResourceName(name))
                    .forEach(response.configResources()::add);
        }
        return response;
    }

    private Stream<String> names(byte type) {
        return switch (ConfigResource.Type.forId(type)) {
            case TOPIC -> metadata.all().keySet().stream();
            case GROUP -> metadata.catalogue().getRegistry().getGroupsMap().keySet().stream();
            case BROKER, BROKER_LOGGER ->
                    metadata.brokers().stream().map(one -> String.valueOf(one.id()));
            case CLIENT_METRICS, UNKNOWN -> Stream.empty();
        };
    }

    /// The older request, after which what it does not name has its default.
    AlterConfigsResponseData replace(AlterConfigsRequestData request, Caller caller) {
        var resources = request.resources().stream().map(ConfigsApi::replacement).toList();
        var response = new AlterConfigsResponseData();
        for (var result : alter(resources, request.validateOnly(), caller)) {
            response.responses()
                    .add(
                            new AlterConfigsResponseData.AlterConfigsResourceResponse()
                                    .setResourceType(result.resourceType())
                                    .setResourceName(result.resourceName())
                                    .setErrorCode(result.errorCode())
                                    .setErrorMessage(result.errorMessage()));
        }
        return response;
    }

    private static Alteration replacement(AlterConfigsRequestData.AlterConfigsResource one) {
        List<AlterableConfig> operations = new ArrayList<>();
        for (var config : one.configs()) {
            var set = new AlterableConfig().setConfigOperation(OpType.SET.id());
            operations.add(set.setName(config.name()).setValue(config.value()));
        }
        var resource = new Resource(one.resourceType(), one.resourceName());
        return new Alteration(resource, operations, /* resetsOthers= */ true);
    }

    IncrementalAlterConfigsResponseData alter(
            IncrementalAlterConfigsRequestData request, Caller caller) {
        List<Alteration> resources = new ArrayList<>();
        for (var one : request.resources()) {
            var resource = new Resource(one.resourceType(), one.resourceName());
            resources.add(new Alteration(resource, one.configs(), /* resetsOthers= */ false));
        }
        return new IncrementalAlterConfigsResponseData()
                .setResponses(alter(resources, request.validateOnly(), caller));
    }

    private List<AlterConfigsResourceResponse> alter(
            List<Alteration> all, boolean validateOnly, Caller caller) {
        List<AlterConfigsResourceResponse> results = new ArrayList<>();
        var repeats = new Repeats<>("resource", all.stream().map(Alteration::resource));
        TopicBatch batch = admin.batch(validateOnly);
        Items items = new Items();
        for (Alteration one : all) {
            var result = new AlterConfigsResourceResponse().setResourceType(one.resource().type());
            results.add(result.setResourceName(one.resource().name()));
            items.add(
                    () -> change(one, repeats, batch, caller),
                    error ->
                            result.setErrorCode(error.error().code())
                                    .setErrorMessage(error.message()));
        }
        items.finish();
        return results;
    }

    private Supplier<?> change(
            Alteration change, Repeats<Resource> repeats, TopicBatch batch, Caller caller) {
        Resource resource = change.resource();
        repeats.requireOnce(resource);
        if (resource.type() == GROUP) {
            caller.require(Need.CONFIGURE_GROUP, resource.name());
            return new GroupConfig(metadata, configs.brokerSettings(), resource.name())
                    .change(change::applyTo, batch, caller);
        }
        if (resource.type() != TOPIC) {
            caller.require(Need.CONFIGURE_BROKER);
        }
        if (resource.type() == BROKER) {
            BrokerConfig.requireNoChange(change.operations());
            return () -> resource;
        }
        if (resource.type() != TOPIC || resource.name().isEmpty()) { // or the defaults of all
            throw Errors.INVALID_REQUEST.exception(
                    "only the settings of a topic or a group can be changed");
        }
        TopicsApi.requireName(resource.name());
        caller.require(Need.CONFIGURE_TOPIC, resource.name());
        batch.refresh();
        PartitionEntry first = KafkaErrors.partitions(metadata, resource.name()).getFirst();
        return batch.configure(first, chosen -> change.applyTo(chosen, configs.settings(first)));
    }
}
