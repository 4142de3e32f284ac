package proglog.cli.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import proglog.agent.Configuration;
import proglog.agent.Setting;

/// Recognizes a container that was written for Kafka's image, and lacks the command `dev`.
final class KafkaImage {

    private KafkaImage() {}

    /// Throws an `IllegalArgumentException` that points to `dev` if a container has Kafka's
    /// variables, but no setting of ours and no certificate, without which `serve` cannot start.
    static void rejectForServe(Configuration settings, Map<String, String> environment) {
        if (environment.containsKey("PROGLOG_CONTAINER")
                && environment.keySet().stream().anyMatch(name -> name.startsWith("KAFKA_"))
                && Arrays.stream(Setting.values())
                        .noneMatch(one -> settings.given(one).origin().matches("(--|PROGLOG_).*"))
                && !Files.exists(Path.of(settings.given(Setting.SERVER_TLS_CERT_FILE).text()))) {
            throw new IllegalArgumentException(
                    "serve needs certificates and settings, and does not read Kafka's variables; to"
                        + " replace Kafka for development, give the container the command dev (in"
                        + " Compose, command: dev)");
        }
    }
}
