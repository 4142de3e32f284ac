package proglog.agent;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.kafka.KafkaConfig;
import proglog.kafka.network.KafkaListener;
import proglog.kafka.network.KafkaTls;
import proglog.kafka.network.UsersFile;
import proglog.observability.TelemetryConfig;
import proglog.topics.Transactions;
import proglog.topics.catalogue.BrokerSettings;

/// Reads the settings of what a node can do without: telemetry, Kafka's port and Kubernetes.
final class SideSettings {

    private SideSettings() {}

    static TelemetryConfig telemetry(Configuration settings) {
        TelemetryConfig local =
                TelemetryConfig.of("proglog", settings.text(Setting.NODE_NAME))
                        .withSampling(
                                SettingType.ratio(settings.text(Setting.TRACE_RATIO)),
                                settings.isOn(Setting.TRACE_PRODUCE));
        String endpoint = settings.text(Setting.OTLP_ENDPOINT);
        return endpoint.isEmpty() ? local : local.withOtlp(URI.create(endpoint));
    }

    /// Empty unless `kafka-port` or `kafka-listeners` is set.
    static Optional<KafkaConfig> kafka(Configuration settings, Addresses addresses) {
        List<KafkaListener> listeners = new ListenerSettings(settings, addresses).read();
        KafkaTls tls = kafkaTls(settings);
        Path users = usersFile(settings, listeners);
        if (listeners.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new KafkaConfig(
                        listeners,
                        SettingType.limit(settings.text(Setting.KAFKA_AUTO_CREATE)),
                        Optional.of(users),
                        tls));
    }

    private static KafkaTls kafkaTls(Configuration settings) {
        List<String> protocols =
                SettingType.list(settings.text(Setting.KAFKA_SSL_ENABLED_PROTOCOLS));
        settings.require(
                !protocols.isEmpty() && KafkaTls.PROTOCOLS.containsAll(protocols),
                Setting.KAFKA_SSL_ENABLED_PROTOCOLS,
                "TLSv1.3, TLSv1.2, or both with a comma between them");
        return new KafkaTls(
                SettingType.clientAuth(settings.text(Setting.KAFKA_SSL_CLIENT_AUTH)), protocols);
    }

    // A value may have commas, too: log.cleanup.policy=compact,delete.
    static BrokerSettings kafkaSettings(Configuration settings) {
        Map<String, String> given = new HashMap<>();
        String text = String.join(",", SettingType.list(settings.text(Setting.KAFKA_SETTINGS)));
        for (String pair : text.isEmpty() ? new String[0] : text.split(",(?=[^,]*=)", -1)) {
            String[] sides = pair.split("=", 2);
            if (sides.length != 2 || given.put(sides[0].strip(), sides[1]) != null) {
                throw invalidList(settings, "a list of name=value, with each name once");
            }
        }
        try {
            return BrokerSettings.of(given);
        } catch (IllegalArgumentException invalid) {
            throw invalidList(settings, "valid: " + invalid.getMessage());
        }
    }

    // The list is not repeated: one that was copied from a Kafka broker may have passwords.
    private static ConfigurationException invalidList(Configuration settings, String expected) {
        return new ConfigurationException(
                "kafka-settings (%s) must be %s"
                        .formatted(settings.given(Setting.KAFKA_SETTINGS).origin(), expected));
    }

    static Duration transactionMaxTimeout(Configuration settings) {
        Duration time = settings.time(Setting.TRANSACTION_MAX_TIMEOUT);
        settings.require(
                time.toSeconds() >= 1 && time.compareTo(Transactions.LONGEST_TIMEOUT) <= 0,
                Setting.TRANSACTION_MAX_TIMEOUT,
                "from 1s to %sh".formatted(Transactions.LONGEST_TIMEOUT.toHours()));
        return time;
    }

    // Kafka's clients are told the time as an int of minutes.
    static Duration offsetsRetention(Configuration settings) {
        Duration time = settings.time(Setting.OFFSETS_RETENTION);
        long minutes = time.toMinutes();
        settings.require(
                minutes >= 0
                        && minutes <= Integer.MAX_VALUE
                        && time.equals(Duration.ofMinutes(minutes)),
                Setting.OFFSETS_RETENTION,
                "whole minutes from 1m to %sm, such as 45d, or 0s for no limit"
                        .formatted(Integer.MAX_VALUE));
        return time;
    }

    static Optional<Path> serviceAccount(Configuration settings) {
        return settings.text(Setting.SERVICE_ACCOUNT_DIR).isBlank()
                ? Optional.empty()
                : Optional.of(settings.path(Setting.SERVICE_ACCOUNT_DIR));
    }

    static boolean takePasswords(List<KafkaListener> listeners) {
        return listeners.stream().anyMatch(one -> one.protocol().takesPasswords());
    }

    private static Path usersFile(Configuration settings, List<KafkaListener> listeners) {
        if (settings.text(Setting.USERS_FILE).isBlank()) {
            return settings.path(Setting.ACL_POLICY_FILE).resolveSibling(UsersFile.NAME);
        }
        settings.require(
                takePasswords(listeners),
                Setting.USERS_FILE,
                "empty, unless a listener takes passwords: kafka-port without kafka-plaintext, or"
                        + " one of kafka-listeners with SASL");
        Path file = settings.path(Setting.USERS_FILE);
        settings.require(
                !Files.notExists(file),
                Setting.USERS_FILE,
                "a file that exists; proglog user add --file creates one");
        return file;
    }
}
