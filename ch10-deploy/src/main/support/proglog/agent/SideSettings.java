package proglog.agent;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HostPort;
import proglog.consensus.EngineKind;
import proglog.kafka.KafkaConfig;
import proglog.kafka.UsersFile;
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

    /// Empty unless `kafka-port` is set. Kafka's clients are told the host that ours are told.
    static Optional<KafkaConfig> kafka(Configuration settings, Addresses addresses) {
        InetSocketAddress bind = addresses.bound(Setting.KAFKA_PORT);
        if (bind.getPort() == 0) {
            return Optional.empty();
        }
        settings.require(
                EngineKind.of(settings.text(Setting.ENGINE)) == EngineKind.JRAFT,
                Setting.KAFKA_PORT,
                "0, unless the engine is jraft");
        boolean isPlaintext = settings.isOn(Setting.KAFKA_PLAINTEXT);
        settings.require(
                !isPlaintext || bind.getAddress().isLoopbackAddress(),
                Setting.KAFKA_PLAINTEXT,
                "false, unless bind-addr is a loopback address");
        String advertised = settings.text(Setting.ADVERTISE_KAFKA_ADDR);
        String host = HostPort.parse(addresses.self().rpcAddress()).host();
        return Optional.of(
                new KafkaConfig(
                        bind,
                        advertised.isEmpty()
                                ? new HostPort(host, bind.getPort())
                                : HostPort.parse(advertised),
                        isPlaintext,
                        SettingType.limit(settings.text(Setting.KAFKA_AUTO_CREATE)),
                        Optional.of(usersFile(settings, isPlaintext))));
    }

    static Optional<Path> serviceAccount(Configuration settings) {
        return settings.text(Setting.SERVICE_ACCOUNT_DIR).isBlank()
                ? Optional.empty()
                : Optional.of(settings.path(Setting.SERVICE_ACCOUNT_DIR));
    }

    private static Path usersFile(Configuration settings, boolean isPlaintext) {
        if (settings.text(Setting.USERS_FILE).isBlank()) {
            return settings.path(Setting.ACL_POLICY_FILE).resolveSibling(UsersFile.NAME);
        }
        Path file = settings.path(Setting.USERS_FILE);
        if (isPlaintext) {
            logger.warn("users-file has no effect with kafka-plaintext: passwords need TLS");
        } else if (Files.notExists(file)) {
            logger.warn(
                    "the users-file {} does not exist; until it does, only stored users can log in",
                    file);
        }
        return file;
    }
}
