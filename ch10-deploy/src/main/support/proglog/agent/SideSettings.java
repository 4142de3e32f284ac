package proglog.agent;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.kafka.KafkaConfig;
import proglog.kafka.KafkaListener;
import proglog.kafka.KafkaTls;
import proglog.kafka.UsersFile;
import proglog.named.BrokerSettings;
import proglog.named.Transactions;
import proglog.observability.TelemetryConfig;

/// Reads the settings of what a node can do without: telemetry, Kafka's port and Kubernetes.
final class SideSettings {

    private static final Logger logger = LoggerFactory.getLogger(SideSettings.class);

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
        if (listeners.isEmpty()) {
            return Optional.empty();
        }
        boolean hasNoAcl = listeners.size() == 1 && settings.isOn(Setting.KAFKA_PLAINTEXT);
        return Optional.of(
                new KafkaConfig(
                        listeners,
                        SettingType.limit(settings.text(Setting.KAFKA_AUTO_CREATE)),
                        Optional.of(usersFile(settings, hasNoAcl)),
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
            settings.require(
                    sides.length == 2 && given.put(sides[0].strip(), sides[1]) == null,
                    Setting.KAFKA_SETTINGS,
                    "a list of name=value, with each name once");
        }
        try {
            return BrokerSettings.of(given);
        } catch (IllegalArgumentException invalid) {
            throw ConfigurationException.of(
                    Setting.KAFKA_SETTINGS,
                    settings.given(Setting.KAFKA_SETTINGS),
                    "valid: " + invalid.getMessage());
        }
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
                minutes >= 1
                        && minutes <= Integer.MAX_VALUE
                        && time.equals(Duration.ofMinutes(minutes)),
                Setting.OFFSETS_RETENTION,
                "whole minutes from 1m to %sm, such as 45d".formatted(Integer.MAX_VALUE));
        return time;
    }

    static Optional<Path> serviceAccount(Configuration settings) {
        return settings.text(Setting.SERVICE_ACCOUNT_DIR).isBlank()
                ? Optional.empty()
                : Optional.of(settings.path(Setting.SERVICE_ACCOUNT_DIR));
    }

    private static Path usersFile(Configuration settings, boolean hasNoAcl) {
        if (settings.text(Setting.USERS_FILE).isBlank()) {
            return settings.path(Setting.ACL_POLICY_FILE).resolveSibling(UsersFile.NAME);
        }
        Path file = settings.path(Setting.USERS_FILE);
        if (hasNoAcl) {
            logger.warn("users-file has no effect with kafka-plaintext: that port has no log-in");
        } else if (Files.notExists(file)) {
            logger.warn(
                    "the users-file {} does not exist; until it does, only stored users can log in",
                    file);
        }
        return file;
    }
}
