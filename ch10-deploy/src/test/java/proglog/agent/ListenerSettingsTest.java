package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.HostPort;

final class ListenerSettingsTest {

    private static AgentConfig config(Map<Setting, String> flags) {
        return AgentConfig.of(Configuration.withoutFile(flags, Map.of()));
    }

    private static List<String> read(Map<Setting, String> flags) {
        return config(flags).kafka().orElseThrow().listeners().stream()
                .map(one ->
                        "%s %s %s %s"
                                .formatted(
                                        one.name(),
                                        one.protocol(),
                                        HostPort.of(one.bind()),
                                        one.advertised()))
                .toList();
    }

    @Test
    void readsKafkasNotationBesideKafkaPort() {
        assertThat(
                        read(
                                Map.of(
                                        Setting.BIND_ADDR, "192.0.2.7",
                                        Setting.ADVERTISE_ADDR, "node.example",
                                        Setting.KAFKA_PORT, "9091",
                                        Setting.KAFKA_LISTENERS,
                                                "plaintext://:9092,"
                                                    + " SSL://0.0.0.0:9093,In://[::1]:9094,OUT://[::]:9095,SASL_SSL://:9096",
                                        Setting.KAFKA_ADVERTISED_LISTENERS,
                                                "out://[2001:db8::1]:443,SASL_SSL://:19096",
                                        Setting.KAFKA_PROTOCOL_MAP,
                                                "in:sasl_plaintext,"
                                                        + " OUT:SASL_SSL,CONTROLLER:PLAINTEXT")))
                .containsExactly(
                        "KAFKA_PORT SSL_OR_SASL_SSL 192.0.2.7:9091 node.example:9091",
                        "PLAINTEXT PLAINTEXT 192.0.2.7:9092 node.example:9092",
                        "SSL SSL 0.0.0.0:9093 node.example:9093",
                        "IN SASL_PLAINTEXT [::1]:9094 [::1]:9094",
                        "OUT SASL_SSL [::]:9095 [2001:db8::1]:443",
                        "SASL_SSL SASL_SSL 192.0.2.7:9096 node.example:19096");
    }

    @Test
    void twoAddressesMayShareAPort() {
        assertThat(
                        read(
                                Map.of(
                                        Setting.KAFKA_LISTENERS,
                                        "SSL://127.0.0.1:9092,PLAINTEXT://[::1]:9092")))
                .hasSize(2);
    }

    @Test
    void opensNothingUnlessAListenerIsNamed() {
        assertThat(config(Map.of(Setting.KAFKA_PROTOCOL_MAP, "IN:PLAINTEXT")).kafka()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    localhost:9092 | ZONE | a | kafka-listeners (--kafka-listeners) has 'localhost:9092', which is not NAME://host:port
                    SSL://:9093 | KAFKA_SSL_CLIENT_AUTH | optional | must be required, requested or none
                    SSL://:9093 | KAFKA_SSL_ENABLED_PROTOCOLS | TLSv1.2,TLSv1.1 | must be TLSv1.3, TLSv1.2, or both
                    SSL://host | ZONE | a | is not NAME://host:port
                    SSL://:65536 | ZONE | a | is not NAME://host:port
                    SSL://host:1:2 | ZONE | a | is not NAME://host:port
                    SSL://[::1:9092 | ZONE | a | is not NAME://host:port
                    SSL://:1,ssl://:2 | ZONE | a | has the name SSL twice
                    SSL://:1,PLAINTEXT://0.0.0.0:1 | ZONE | a | gives PLAINTEXT the port 1, which SSL has too
                    SSL://:8402 | ZONE | a | which raft-port has too
                    SSL://:9092 | KAFKA_PORT | 9092 | which kafka-port has too
                    TLS://:1 | ZONE | a | set kafka-protocol-map to TLS:<protocol>
                    SSL_OR_SASL_SSL://:1 | ZONE | a | is none of the protocols
                    A://:1 | KAFKA_PROTOCOL_MAP | A:PLAINTEXT_WITHOUT_ACL | has the unknown protocol
                    A://:1 | KAFKA_PROTOCOL_MAP | A=SSL | is not NAME:PROTOCOL
                    A://:1 | KAFKA_PROTOCOL_MAP | A:SSL,a:PLAINTEXT | has two protocols for A
                    CONTROLLER://:1 | KAFKA_PROTOCOL_MAP | CONTROLLER:PLAINTEXT | has no controllers
                    KAFKA_PORT://:1 | KAFKA_PROTOCOL_MAP | KAFKA_PORT:SSL | that name is for kafka-port
                    SSL://:1 | KAFKA_ADVERTISED_LISTENERS | SSL://0.0.0.0:1 | which no client can call
                    SSL://:1 | KAFKA_ADVERTISED_LISTENERS | SSL://[::]:1 | which no client can call
                    SSL://:1 | KAFKA_ADVERTISED_LISTENERS | OUT://host:1 | has no listener of that name
                    '' | KAFKA_ADVERTISED_LISTENERS | SSL://host:1 | has no listener of that name
                    SSL://:1 | ADVERTISE_KAFKA_ADDR | host:1 | use kafka-advertised-listeners
                    SSL://:1 | KAFKA_PLAINTEXT | true | must be false without kafka-port
                    SSL://:1 | ENGINE | atomix | unless the engine is jraft
                    """)
    void saysWhatIsWrong(String listeners, Setting other, String value, String message) {
        Map<Setting, String> flags =
                new EnumMap<>(Map.of(Setting.KAFKA_LISTENERS, listeners, other, value));

        assertThatThrownBy(() -> config(flags))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(message);
    }

    @Test
    void nodesCompareOnlyTheNamesAndProtocols() {
        assertThat(common("SSL://:1,IN://:2"))
                .isEqualTo(common("in://0.0.0.0:3,SSL://:4"))
                .containsEntry("kafka-listeners", "IN:PLAINTEXT,SSL")
                .containsEntry("kafka-port", "not set");
        assertThat(common("")).containsEntry("kafka-listeners", "not set");
    }

    private static Map<String, String> common(String listeners) {
        return CommonSettings.of(
                config(
                        Map.of(
                                Setting.KAFKA_LISTENERS,
                                listeners,
                                Setting.KAFKA_PROTOCOL_MAP,
                                "IN:PLAINTEXT")));
    }
}
