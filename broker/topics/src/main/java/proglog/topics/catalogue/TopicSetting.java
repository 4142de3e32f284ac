package proglog.topics.catalogue;

/// A setting of one topic, as Kafka's port describes it. Immutable.
///
/// @param isChosen whether `value` was set for this topic, even if it equals `defaultValue`
/// @param type Kafka's name of its type, such as `LONG`
/// @param brokerName the name of the default among the settings of a Kafka broker
public record TopicSetting(
        String name,
        String value,
        boolean isChosen,
        String defaultValue,
        String type,
        String brokerName) {}
