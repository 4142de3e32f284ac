package proglog.topics;

import java.util.List;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.catalogue.TopicSetting;
import proglog.topics.catalogue.TopicSettings;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.PartitionEntry;

/// The settings of this broker and of the topics, under Kafka's names. Thread-safe.
public final class ConfigRepository {

    private final Routes routes;

    ConfigRepository(Routes routes) {
        this.routes = routes;
    }

    /// Sets the node's settings that have Kafka's names. Call this before the node serves clients.
    public void use(BrokerSettings settings) {
        routes.settings().set(settings);
    }

    /// The node's settings that have Kafka's names.
    public BrokerSettings brokerSettings() {
        return routes.brokerSettings();
    }

    /// All settings of the topic whose first partition is `first`, by name.
    public List<TopicSetting> settings(PartitionEntry first) {
        return new TopicSettings(first).describe(usual(), routes.node().config().segmentBytes());
    }

    /// A partition that has only the node's defaults for topics.
    public PartitionEntry usual() {
        return new TopicChanges(routes).usual();
    }
}
