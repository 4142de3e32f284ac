package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.HostPort;
import proglog.cli.KafkaVariables.Listener;

final class KafkaVariablesTest {

    private static Listener listener(String name, int port, String advertised) {
        return new Listener(name, port, Optional.of(HostPort.parse(advertised)));
    }

    @Test
    void readsTheListenersOfAComposeFile() {
        var variables =
                new KafkaVariables(
                        Map.of(
                                "KAFKA_NODE_ID", "1",
                                "KAFKA_NUM_PARTITIONS", "3",
                                "KAFKA_LISTENERS", "RAFT://:9093, host://0.0.0.0:9092,IN://:19092",
                                "KAFKA_CONTROLLER_LISTENER_NAMES", "RAFT",
                                "KAFKA_ADVERTISED_LISTENERS", "IN://k:19092,HOST://localhost:1"));

        assertThat(variables.listeners())
                .containsExactly(
                        listener("HOST", 9092, "localhost:1"), listener("IN", 19092, "k:19092"));
        assertThat(variables.autoCreatedPartitions()).isEqualTo(3);
        assertThat(variables.ignored()).containsExactly("KAFKA_NODE_ID");
    }

    @Test
    void listensOnTheAdvertisedPortsIfNoOthersAreNamed() {
        var variables = new KafkaVariables(Map.of("KAFKA_ADVERTISED_LISTENERS", "A://k:29092"));

        assertThat(variables.listeners()).containsExactly(listener("A", 29092, "k:29092"));
    }

    @Test
    void turnsCreationOnFirstUseOff() {
        var variables = new KafkaVariables(Map.of("KAFKA_AUTO_CREATE_TOPICS_ENABLE", "false"));

        assertThat(variables.autoCreatedPartitions()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "SSL://:9093, '', asks for SSL",
        "OUT://:9093, 'IN:PLAINTEXT,OUT:SASL_PLAINTEXT', asks for SASL_PLAINTEXT",
        "localhost:9092, '', is not NAME://host:port",
        "CONTROLLER://:9093, '', only a controller"
    })
    void rejectsListenersThatItCannotServe(String listeners, String protocols, String reason) {
        var variables =
                new KafkaVariables(
                        Map.of(
                                "KAFKA_LISTENERS", listeners,
                                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", protocols));

        assertThatIllegalArgumentException()
                .isThrownBy(variables::listeners)
                .withMessageContaining(reason);
    }

    @Test
    void takesTheAdvertisedListenersFromTheScriptOfTestcontainers(@TempDir Path folder)
            throws IOException {
        Path script =
                Files.writeString(
                        folder.resolve("start.sh"),
                        "#!/bin/bash\nexport KAFKA_ADVERTISED_LISTENERS=A://k:1,,B://:2\nrun\n");

        var variables = new KafkaVariables(Map.of("CLUSTER_ID", " x ")).withScript(script);

        assertThat(variables.listeners())
                .containsExactly(listener("A", 1, "k:1"), new Listener("B", 2, Optional.empty()));
        assertThat(variables.clusterId()).contains("x");
    }

    @Test
    void readsTheRetentionOfOffsets() {
        String name = "KAFKA_OFFSETS_RETENTION_MINUTES";

        assertThat(new KafkaVariables(Map.of(name, "44640")).offsetsRetention()).contains("44640m");
        assertThatThrownBy(new KafkaVariables(Map.of(name, "0"))::offsetsRetention)
                .hasMessage(name + " is '0', but must be 1 to 2147483647");
    }

    @Test
    void aBlankVariableIsNotSet() {
        var variables =
                new KafkaVariables(Map.of("KAFKA_NUM_PARTITIONS", " ", "KAFKA_LISTENERS", ""));

        assertThat(variables.autoCreatedPartitions()).isOne();
        assertThat(variables.listeners()).isEmpty();
    }
}
