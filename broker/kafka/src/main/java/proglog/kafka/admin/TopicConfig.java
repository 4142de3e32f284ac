package proglog.kafka.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;
import org.jspecify.annotations.Nullable;
import proglog.grpc.RejectedException;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Repeats;
import proglog.text.VisibleText;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.catalogue.TopicSetting;

/// Translates between the settings of a topic and Kafka's messages. The partitions check the
/// values.
final class TopicConfig {

    private TopicConfig() {}

    /// Runs `work`, which changes a topic, and returns its error.
    static ApiError attempt(Runnable work) {
        return KafkaErrors.ofTopic(() -> {
            try {
                work.run();
            } catch (RejectedException invalid) {
                throw KafkaErrors.ofRejection(invalid)
                        .orElse(Errors.INVALID_CONFIG)
                        .exception(invalid.getMessage());
            }
        });
    }

    /// As in Kafka, the response to a creation spells a value as the request did.
    static CreatableTopicConfigs created(
            TopicSetting setting, Map<String, String> sent, BrokerSettings broker) {
        return new CreatableTopicConfigs()
                .setName(setting.name())
                .setValue(sent.getOrDefault(setting.name(), setting.value()))
                .setConfigSource(source(setting, ConfigSource.TOPIC_CONFIG, broker));
    }

    /// @param chosen the source to show if the setting was chosen
    static DescribeConfigsResourceResult described(
            TopicSetting setting,
            ConfigSource chosen,
            BrokerSettings broker,
            boolean withSynonyms) {
        var result =
                new DescribeConfigsResourceResult()
                        .setName(setting.name())
                        .setValue(setting.value())
                        .setConfigType(ConfigType.valueOf(setting.type()).id())
                        .setConfigSource(source(setting, chosen, broker));
        if (withSynonyms) {
            if (setting.isChosen()) {
                result.synonyms().add(synonym(setting.name(), setting.value(), chosen));
            }
            if (BrokerConfig.hasDefaultOf(setting)) {
                result.synonyms()
                        .add(
                                synonym(
                                        setting.brokerName(),
                                        setting.defaultValue(),
                                        BrokerConfig.source(setting.brokerName(), broker)));
            }
        }
        return result;
    }

    private static DescribeConfigsSynonym synonym(String name, String value, ConfigSource source) {
        return new DescribeConfigsSynonym().setName(name).setValue(value).setSource(source.id());
    }

    private static byte source(TopicSetting setting, ConfigSource chosen, BrokerSettings broker) {
        return (setting.isChosen() ? chosen : BrokerConfig.source(setting.brokerName(), broker))
                .id();
    }

    /// The settings of a new topic. Of two values for one name, the last counts.
    static Map<String, String> read(Collection<CreatableTopicConfig> entries) {
        Map<String, String> settings = new HashMap<>();
        for (CreatableTopicConfig one : entries) {
            requireValue(one.name(), one.value(), Errors.INVALID_CONFIG);
            settings.put(one.name(), one.value());
        }
        return settings;
    }

    /// Applies `operations` to the `chosen` settings of a topic that has `all`. It is idempotent.
    static void alter(
            Map<String, String> chosen,
            Collection<AlterableConfig> operations,
            List<TopicSetting> all) {
        new Repeats<>("setting", operations.stream().map(AlterableConfig::name)).requireNone();
        operations.stream()
                .filter(one -> one.configOperation() != OpType.DELETE.id())
                .forEach(one -> requireValue(one.name(), one.value(), Errors.INVALID_REQUEST));
        for (AlterableConfig one : operations) {
            switch (OpType.forId(one.configOperation())) {
                case SET -> chosen.put(one.name(), one.value());
                case DELETE -> chosen.remove(one.name());
                case APPEND, SUBTRACT ->
                        chosen.put(one.name(), editedList(chosen, one, find(one.name(), all)));
                case null ->
                        throw Errors.INVALID_REQUEST.exception(
                                "the operation on a setting is unknown");
            }
        }
    }

    private static TopicSetting find(String name, List<TopicSetting> all) {
        return all.stream()
                .filter(one -> one.name().equals(name))
                .findAny()
                .orElseThrow(() ->
                        Errors.INVALID_CONFIG.exception(
                                "there is no setting '%s'".formatted(VisibleText.brief(name))));
    }

    private static String editedList(
            Map<String, String> chosen, AlterableConfig edit, TopicSetting setting) {
        if (ConfigType.valueOf(setting.type()) != ConfigType.LIST) {
            throw Errors.INVALID_CONFIG.exception(
                    "%s is not a list, so it can only be set or deleted".formatted(edit.name()));
        }
        List<String> items =
                new ArrayList<>(items(chosen.getOrDefault(edit.name(), setting.defaultValue())));
        List<String> named = items(edit.value());
        if (edit.configOperation() == OpType.APPEND.id()) {
            if (named.isEmpty() && !items.isEmpty()) {
                throw Errors.INVALID_CONFIG.exception(
                        "%s cannot have an empty item".formatted(edit.name()));
            }
            items.addAll(named);
        } else {
            items.removeAll(named);
        }
        return String.join(",", items.stream().distinct().toList());
    }

    private static List<String> items(String list) {
        return Stream.of(list.toLowerCase(Locale.ROOT).split(","))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private static void requireValue(String name, @Nullable String value, Errors error) {
        if (value == null) {
            throw error.exception("%s needs a value".formatted(VisibleText.brief(name)));
        }
    }
}
