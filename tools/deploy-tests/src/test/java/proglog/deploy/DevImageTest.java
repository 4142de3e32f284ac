package proglog.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.Network;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;
import proglog.FreePorts;

/// The image in place of `apache/kafka`, as docs/guides/develop-and-test.md shows it.
@NeedsEngine
@Tag("slow")
final class DevImageTest {

    private static KafkaContainer kafkaIn(Network network) {
        DockerImageName image =
                DockerImageName.parse(ProglogImage.name())
                        .asCompatibleSubstituteFor("apache/kafka");
        return new KafkaContainer(image).withNetwork(network).withListener("kafka:19092");
    }

    // A restart changes the mapped port, so the second client is in the network.
    @Test
    void keepsItsDataOverARestartUnderKafkaContainer() throws Exception {
        try (Network network = Network.newNetwork();
                KafkaContainer kafka = kafkaIn(network)) {
            kafka.start();
            RoundTrip.produce(kafka.getBootstrapServers(), "pen", "none");

            Program.run(List.of("docker", "restart", kafka.getContainerId()));

            assertThat(RoundTrip.inContainer(network.getId(), "kafka:19092", "ink"))
                    .contains("[pen, ink]");
        }
    }

    @Test
    void servesTheHostAndOtherContainersUnderKafkaContainer() throws Exception {
        try (Network network = Network.newNetwork();
                KafkaContainer kafka = kafkaIn(network)) {
            kafka.start();

            assertThat(RoundTrip.run(kafka.getBootstrapServers(), "pen")).containsExactly("pen");
            assertThat(RoundTrip.inContainer(network.getId(), "kafka:19092", "ink"))
                    .contains("[pen, ink]");
            assertThat(kafka.getLogs()).contains("every client that reaches it may do everything");
        }
    }

    @Test
    void servesTheHostAndOtherContainersOnOnePortUnderCompose() throws Exception {
        Optional<List<String>> program = Compose.program();
        assumeTrue(
                program.isPresent() || "true".equals(System.getenv("REQUIRE_DOCKER")),
                "needs docker compose, or docker-compose");
        List<String> command = new ArrayList<>(program.orElseThrow());
        command.addAll(List.of("-f", Repository.CHAPTER.resolve("compose.dev.yaml").toString()));
        List<Integer> ports = FreePorts.row(3);
        int port = ports.getFirst();
        Map<String, String> environment =
                Map.of(
                        "PROGLOG_IMAGE", ProglogImage.name(),
                        "COMPOSE_PROJECT_NAME", "dev" + port,
                        "KAFKA_PORT", String.valueOf(port),
                        "PROGLOG_PORT", ports.get(1).toString(),
                        "CONSOLE_PORT", ports.get(2).toString());
        try (Compose compose = new Compose(command, environment, ports)) {
            compose.run("up", "-d");

            assertThat(RoundTrip.run("localhost:" + port, "pen")).containsExactly("pen");
            assertThat(RoundTrip.inContainer("dev" + port + "_default", "kafka:" + port, "ink"))
                    .contains("[pen, ink]");
            URI topics = URI.create("http://127.0.0.1:" + ports.get(2) + "/console/topics");
            try (var page = topics.toURL().openStream()) {
                assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("orders");
            }
            String container = compose.run("ps", "-q").strip();
            List<String> health =
                    List.of("docker", "inspect", "-f", "{{.State.Health.Status}}", container);
            Waiting.until("healthy").until(() -> Program.run(health).strip().equals("healthy"));
        }
    }
}
