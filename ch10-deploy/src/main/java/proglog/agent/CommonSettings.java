package proglog.agent;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import proglog.consensus.ConsensusConfig;
import proglog.kafka.KafkaConfig;
import proglog.kafka.KafkaPort;
import proglog.kafka.network.KafkaListener;
import proglog.storage.SegmentedLogConfig;

/// The settings that must be equal on all nodes, because otherwise the result of a request depends
/// on the node that gets it. Equal values have equal texts, however they were spelled, and the
/// texts must stay the same in later versions.
///
/// The other settings describe a node or tune it. Nodes with another `cluster-id` or `engine`
/// cannot join at all.
final class CommonSettings {

    private static final List<String> UNITS = List.of("", "KiB", "MiB", "GiB", "TiB");

    private CommonSettings() {}

    /// The values by the settings' keys.
    static Map<String, String> of(AgentConfig config) {
        ConsensusConfig raft = config.node().consensus();
        Map<Setting, Object> values = new HashMap<>();
        values.put(Setting.SEGMENT_BYTES, bytes(raft.segmentBytes()));
        values.put(
                Setting.RETAIN_BYTES,
                raft.retainBytes() == Long.MAX_VALUE ? "0" : bytes(raft.retainBytes()));
        values.put(
                Setting.RETAIN_AGE,
                raft.retainAge().equals(SegmentedLogConfig.FOREVER)
                        ? "0s"
                        : time(raft.retainAge()));
        values.put(Setting.REPLACE_AFTER, time(config.replaceAfter()));
        String ofBroker = config.kafkaSettings().toString();
        values.put(Setting.KAFKA_SETTINGS, ofBroker.isEmpty() ? "not set" : ofBroker);
        List<KafkaListener> listeners =
                config.kafka().map(KafkaConfig::listeners).orElse(List.of());
        boolean hasPort = listeners.stream().anyMatch(CommonSettings::isKafkaPort);
        values.put(Setting.KAFKA_PORT, hasPort ? "set" : "not set");
        values.put(Setting.KAFKA_LISTENERS, named(listeners));
        config.kafka()
                .ifPresent(kafka -> {
                    if (hasPort) {
                        values.put(Setting.KAFKA_PLAINTEXT, kafka.isPlaintext());
                    }
                    values.put(Setting.KAFKA_SSL_CLIENT_AUTH, kafka.tls().clientAuth());
                    values.put(
                            Setting.KAFKA_SSL_ENABLED_PROTOCOLS,
                            String.join(",", kafka.tls().protocols()));
                    values.put(Setting.KAFKA_AUTO_CREATE, kafka.autoCreatedPartitions());
                    values.put(
                            Setting.TRANSACTION_MAX_TIMEOUT, time(config.transactionMaxTimeout()));
                });
        Map<String, String> texts = new HashMap<>();
        values.forEach((setting, value) -> texts.put(setting.key(), value.toString()));
        // Not under the setting's own key: there a node of an earlier version reports its default
        // of a week, which is no mistake of the operator.
        if (config.kafka().isPresent()) {
            long minutes = config.offsetsRetention().toMinutes();
            texts.put(
                    Setting.OFFSETS_RETENTION.key() + " in minutes",
                    minutes == 0 ? "not set" : String.valueOf(minutes));
        }
        return Map.copyOf(texts);
    }

    private static boolean isKafkaPort(KafkaListener listener) {
        return listener.name().equals(KafkaListener.OF_KAFKA_PORT);
    }

    // Each node has its own addresses, so only the names and the protocols count.
    private static String named(List<KafkaListener> listeners) {
        List<String> names =
                listeners.stream()
                        .filter(one -> !isKafkaPort(one))
                        .map(one ->
                                one.name().equals(one.protocol().name())
                                        ? one.name()
                                        : one.name() + ":" + one.protocol())
                        .sorted()
                        .toList();
        return names.isEmpty() ? "not set" : String.join(",", names);
    }

    /// The checksum of the users file of `port`. It includes the file's random secret, and so does
    /// not help to guess a password.
    static Map<String, String> usersFile(KafkaPort port) {
        return Map.of("users file", port.usersChecksum().map(String::valueOf).orElse(""));
    }

    private static String bytes(long bytes) {
        int unit = Math.min(Long.numberOfTrailingZeros(bytes) / 10, UNITS.size() - 1);
        return (bytes >> (10 * unit)) + UNITS.get(unit);
    }

    private static String time(Duration time) {
        return time.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }
}
