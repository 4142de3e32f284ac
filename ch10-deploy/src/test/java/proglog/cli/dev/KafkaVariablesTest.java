package proglog.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.HostPort;
import proglog.agent.Setting;
import proglog.cli.dev.DevSettings.Listener;

final class KafkaVariablesTest {

    private static Listener listener(String name, int port, String advertised) {
        return new Listener(name, port, Optional.of(HostPort.parse(advertised)));
    }

    @Test
    void readsTheListenersOfAComposeFile() {
        var variables =
                new KafkaVariables(
                        Map.of(
                                "KAFKA_NODE_ID",
                                "1",
                                "KAFKA_HEAP_OPTS",
                                "-Xmx1g",
                                "KAFKA_PROCESS_ROLES",
                                "controller, broker",
                                "KAFKA_NUM_PARTITIONS",
                                "3",
                                "KAFKA_LISTENERS",
                                "RAFT://:9093, host://0.0.0.0:9092,IN://:19092",
                                "KAFKA_CONTROLLER_LISTENER_NAMES",
                                "RAFT",
                                "KAFKA_ADVERTISED_LISTENERS",
                                "IN://k:19092,HOST://localhost:1"));

        assertThat(variables.settings().listeners())
                .containsExactly(
                        listener("HOST", 9092, "localhost:1"), listener("IN", 19092, "k:19092"));
        assertThat(variables.settings().flags()).containsEntry(Setting.KAFKA_AUTO_CREATE, "3");
        assertThat(variables.settings().notices(true))
                .containsExactly("these have no effect: KAFKA_HEAP_OPTS, KAFKA_NODE_ID");
    }

    @Test
    void listensOnTheAdvertisedPortsIfNoOthersAreNamed() {
        var variables = new KafkaVariables(Map.of("KAFKA_ADVERTISED_LISTENERS", "A://k:29092"));

        assertThat(variables.settings().listeners())
                .containsExactly(listener("A", 29092, "k:29092"));
    }

    @Test
    void turnsCreationOnFirstUseOff() {
        var variables = new KafkaVariables(Map.of("KAFKA_AUTO_CREATE_TOPICS_ENABLE", "false"));

        assertThat(variables.settings().flags()).containsEntry(Setting.KAFKA_AUTO_CREATE, "0");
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
                .isThrownBy(variables.settings()::listeners)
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

        assertThat(variables.settings().listeners())
                .containsExactly(listener("A", 1, "k:1"), new Listener("B", 2, Optional.empty()));
        assertThat(variables.clusterId()).contains("x");
    }

    @Test
    void readsTheRetentionOfOffsets() {
        String name = "KAFKA_OFFSETS_RETENTION_MINUTES";

        assertThat(new KafkaVariables(Map.of(name, "44640")).settings().flags())
                .containsEntry(Setting.OFFSETS_RETENTION, "44640m");
        assertThatThrownBy(new KafkaVariables(Map.of(name, "0")).settings()::flags)
                .hasMessage(name + " is '0', but must be 1 to 2147483647");
    }

    @Test
    void decodesNamesAsKafkasImageDoes() {
        assertThat(KafkaVariables.decode("KAFKA_A_B__C___D")).isEqualTo("a.b_c-d");
        assertThat(KafkaVariables.decode("KAFKA_CFG_NUM_PARTITIONS")).isEqualTo("num.partitions");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=0@a:1,1@b:1 | proglog up",
                "KAFKA_PROCESS_ROLES=broker | proglog up",
                "KAFKA_ZOOKEEPER_CONNECT=z:2181 KAFKA_BROKER_ID=2 | several brokers",
                "KAFKA_AUTHORIZER_CLASS_NAME=StandardAuthorizer | proglog serve",
                "KAFKA_CFG_LISTENERS=A://:1 KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=A:SASL_SSL |"
                        + " SASL_SSL",
                "KAFKA_LISTENERS=A://:1 KAFKA_ADVERTISED_LISTENERS=SSL://k:2 | asks for SSL",
                "KAFKA_LISTENERS=A://:1 KAFKA_CFG_LISTENERS=SSL://:1 | different values",
                "KAFKA_REMOTE_LOG_STORAGE_SYSTEM_ENABLE=true | lacks this feature",
                "KAFKA_SUPER_USERS=User:root | proglog serve",
                "KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND=false | proglog serve",
                "KAFKA_SSL_CLIENT_AUTH=required | proglog serve",
                "KAFKA_LISTENER_NAME_A_PLAIN_SASL_JAAS_CONFIG=x | proglog serve",
                "KAFKA_CLIENT_PASSWORDS=x | proglog serve",
                "KAFKA_METADATA_LOG_DIR=/metadata | log.dirs",
                "KAFKA_LOG_RETENTION_CHECK_INTERVAL_MS=86400000 | a longer retention",
                "KAFKA_AUTO_CREATE_TOPICS_ENABLE=no | true or false"
            })
    void rejectsWhatAProgramWouldNotice(String assignments, String advice) {
        var variables =
                new KafkaVariables(
                        Stream.of(assignments.split(" "))
                                .map(one -> one.split("=", 2))
                                .collect(Collectors.toMap(one -> one[0], one -> one[1])));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> {
                    var _ = variables.settings().flags();
                    var _ = variables.settings().listeners();
                })
                .withMessageContaining(advice);
    }

    @Test
    void doesNotCallASettingIdleThatTheNodeMeets() {
        var settings =
                new DevSettings(
                        Map.of(
                                "log.flush.interval.messages", "1",
                                "log.retention.check.interval.ms", "300000",
                                "allow.everyone.if.no.acl.found", "true"),
                        Map.of());

        assertThat(settings.flags()).isEqualTo(DevSettings.NONE.flags());
        assertThat(settings.notices(true)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'A://localhost:1,B://[::1]:2,CONTROLLER://:3', true",
        "'A://127.0.0.1:1,B://:2', false",
        "A://kafka:1, false",
        "'', false"
    })
    void knowsWhetherItsListenersAreOnlyForThisMachine(String listeners, boolean expected) {
        var variables = new KafkaVariables(Map.of("KAFKA_LISTENERS", listeners));

        assertThat(variables.settings().listensOnlyOnLoopback()).isEqualTo(expected);
    }

    // Only a setting that something reads can reject a value.
    @Test
    void readsEachAppliedSetting() {
        List<String> free =
                List.of(
                        "advertised.host.name",
                        "broker.rack",
                        "controller.listener.names",
                        "log.dir",
                        "log.dirs");
        Treatment.ROWS.forEach((name, treatment) -> {
            if (treatment instanceof Treatment.Applied && !free.contains(name)) {
                Map<String, String> values = new HashMap<>(Map.of(name, "?"));
                if (name.endsWith("protocol.map")) {
                    values.put("listeners", "A://:1");
                }
                var settings = new DevSettings(values, Map.of());
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> {
                            var _ = settings.flags();
                            var _ = settings.listeners();
                        })
                        .withMessageMatching(name + " (is|has) '\\?'.*");
            }
        });
    }

    @Test
    void takesTheHostOfABrokerBeforeKafka3() {
        var variables = new KafkaVariables(Map.of("KAFKA_ADVERTISED_HOST_NAME", "k"));

        assertThat(variables.settings().listeners())
                .containsExactly(listener("PLAINTEXT", 9092, "k:9092"));
    }

    @Test
    void warnsOfAnUnknownNameThatNoVariableHasGiven() {
        assertThat(new DevSettings(Map.of("num.partitons", "3"), Map.of()).notices(false))
                .containsExactly("warning: Kafka 4 has no setting 'num.partitons'");
    }

    @Test
    void warnsOfABatchSizeThatItLowers() {
        var settings = new KafkaVariables(Map.of("KAFKA_MESSAGE_MAX_BYTES", "50000000")).settings();

        assertThat(settings.flags().get(Setting.KAFKA_SETTINGS))
                .contains("message.max.bytes=16777216");
        assertThat(settings.notices(true)).singleElement().asString().contains("16 MiB");
    }

    @Test
    void aBlankVariableIsNotSet() {
        var variables =
                new KafkaVariables(Map.of("KAFKA_NUM_PARTITIONS", " ", "KAFKA_LISTENERS", ""));

        assertThat(variables.settings().flags()).containsEntry(Setting.KAFKA_AUTO_CREATE, "1");
        assertThat(variables.settings().listeners()).isEmpty();
    }
}
