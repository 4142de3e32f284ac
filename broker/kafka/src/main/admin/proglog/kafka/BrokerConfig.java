package proglog.kafka;

import java.util.List;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;

/// The settings of a broker that clients read before they create a topic. None can be changed.
final class BrokerConfig {

    private BrokerConfig() {}

    /// @param autoCreated the partitions of a topic that is created on first use, or 0
    static List<DescribeConfigsResourceResult> of(Brokers brokers, String self, int autoCreated) {
        return List.of(
                setting("auto.create.topics.enable", autoCreated > 0, "Set by kafka-auto-create."),
                setting("broker.rack", "", "Set by zone.")
                        .setValue(brokers.rack(self))
                        .setConfigType(ConfigType.STRING.id()),
                setting(
                        "default.replication.factor",
                        Math.min(3, brokers.nodes().size()),
                        "Applies to every topic."),
                setting("delete.topic.enable", true, "Requires the manage permission."),
                setting(
                        "message.max.bytes",
                        Limits.BATCH_BYTES,
                        "The limit of a batch on the wire."),
                setting("num.partitions", Math.max(1, autoCreated), "Set by kafka-auto-create."));
    }

    private static DescribeConfigsResourceResult setting(String name, Object value, String about) {
        return new DescribeConfigsResourceResult()
                .setName(name)
                .setValue(value.toString())
                .setConfigType(
                        (value instanceof Boolean ? ConfigType.BOOLEAN : ConfigType.INT).id())
                .setConfigSource(ConfigSource.STATIC_BROKER_CONFIG.id())
                .setReadOnly(true)
                .setDocumentation(about);
    }
}
