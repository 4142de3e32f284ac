package proglog.kafka.admin;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;
import proglog.kafka.groups.GroupSetting;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.Limits;
import proglog.topics.MetadataCache;
import proglog.topics.TopicBatch;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.catalogue.TopicSetting;
import proglog.topics.v1.GroupEntry;

/// Shows and changes each [GroupSetting] of the group `name`, which need not exist. Thread-safe.
record GroupConfig(MetadataCache metadata, BrokerSettings brokerSettings, String name) {

    GroupConfig {
        if (name.isEmpty() || name.length() > Limits.GROUP_NAME_CHARACTERS) {
            throw Errors.INVALID_REQUEST.exception(
                    "name a group with 1 to %s characters".formatted(Limits.GROUP_NAME_CHARACTERS));
        }
    }

    List<DescribeConfigsResourceResult> describe(boolean withSynonyms) {
        return settings().stream()
                .map(one ->
                        TopicConfig.described(
                                        one,
                                        ConfigSource.GROUP_CONFIG,
                                        brokerSettings,
                                        withSynonyms)
                                .setDocumentation(GroupSetting.named(one.name()).about))
                .toList();
    }

    private List<TopicSetting> settings() {
        GroupEntry group =
                metadata.catalogue()
                        .getRegistry()
                        .getGroupsOrDefault(name, GroupEntry.getDefaultInstance());
        return Stream.of(GroupSetting.values())
                .map(one ->
                        new TopicSetting(
                                one.key(),
                                String.valueOf(one.of(group, brokerSettings)),
                                one.chosen(group).isPresent(),
                                String.valueOf(one.usual(brokerSettings)),
                                ConfigType.INT.name(),
                                "group." + one.key()))
                .toList();
    }

    /// Lets `change` edit the chosen settings, and stores them if all are valid.
    Supplier<?> change(
            BiConsumer<Map<String, String>, List<TopicSetting>> change,
            TopicBatch batch,
            Caller caller) {
        return batch.configureGroup(
                name,
                caller.principal(),
                chosen -> {
                    change.accept(chosen, settings());
                    chosen.replaceAll(
                            (key, value) -> GroupSetting.named(key).checked(value, brokerSettings));
                });
    }
}
