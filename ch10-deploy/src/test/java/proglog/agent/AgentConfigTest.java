package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.consensus.ClusterNode;
import proglog.consensus.EngineKind;
import proglog.kafka.KafkaConfig;

/// From settings to a node.
final class AgentConfigTest {

    @Test
    void usuallyIsANodeAloneOnThisMachine() throws IOException {
        AgentConfig config = config(Map.of(Setting.NODE_NAME, "a"));

        assertThat(config.node().self())
                .isEqualTo(new ClusterNode("a", "127.0.0.1:8402", "127.0.0.1:8400"));
        assertThat(config.node().consensus().founders()).isEmpty();
        assertThat(config.node().consensus().retainBytes()).isEqualTo(Long.MAX_VALUE);
        assertThat(config.node().engine()).isEqualTo(EngineKind.JRAFT);
        assertThat(config.admin().isOpen()).isFalse();
    }

    @Test
    void browsersMayReachItsConsoleElsewhere() throws IOException {
        ClusterNode self = new ClusterNode("a", "a.inside:8402", "a.inside:8400");

        assertThat(config(Map.of()).admin().console(self, 8403)).isEqualTo("a.inside:8403");
        assertThat(
                        config(Map.of(Setting.ADVERTISE_ADMIN_ADDR, "127.0.0.1:8413"))
                                .admin()
                                .console(self, 8403))
                .isEqualTo("127.0.0.1:8413");
    }

    @Test
    void hasAProbePortIfConfigured() throws IOException {
        assertThat(config(Map.of()).probeBind()).isEmpty();
        assertThat(config(Map.of(Setting.PROBE_PORT, "8404")).probeBind())
                .hasValueSatisfying(at -> assertThat(at.getPort()).isEqualTo(8404));
    }

    @Test
    void bootstrapMakesItTheFounder() throws IOException {
        AgentConfig config = config(Map.of(Setting.BOOTSTRAP, "true"));

        assertThat(config.node().consensus().founders()).isEqualTo(List.of(config.node().self()));
    }

    @Test
    void readsUnits() throws IOException {
        AgentConfig config =
                config(
                        Map.of(
                                Setting.SEGMENT_BYTES, "2MiB",
                                Setting.RETAIN_AGE, "7d",
                                Setting.ELECTION_TIMEOUT, "250ms"));

        assertThat(config.node().consensus().segmentBytes()).isEqualTo(2 * 1024 * 1024);
        assertThat(config.node().consensus().retainAge()).isEqualTo(Duration.ofDays(7));
        assertThat(config.node().consensus().electionTimeout()).isEqualTo(Duration.ofMillis(250));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    NODE_NAME        | a b        | must be 1 to 63 letters, digits, dots, hyphens and underscores
                    CLUSTER_ID       | 1a         | must be a letter and up to 62 letters, digits, hyphens and underscores
                    BIND_ADDR        | no.invalid | must be an address of this machine
                    START_JOIN_ADDRS | a:1,b      | must be host:port or dns:///name:port, with commas between them
                    ELECTION_TIMEOUT | 10ms       | must be 100ms or more
                    ELECTION_TIMEOUT | 1h         | must be at most 60s
                    ADVERTISE_RPC_ADDR | a.example | must be host:port
                    CATCH_UP_RATE    | 9MiB       | must be 10MiB or more
                    DRAIN_DELAY      | 6s         | must be at most 5s
                    SEGMENT_BYTES    | 1KiB       | must be 64KiB or more
                    """)
    void rejectsInvalidSettings(Setting setting, String value, String expected) {
        assertThatThrownBy(() -> config(Map.of(setting, value)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessage("%s is '%s' (--%s), %s", setting.key(), value, setting.key(), expected);
    }

    @ParameterizedTest
    @CsvSource({
        "9092, false, mistyped.scram, a file that exists",
        "9092, true, pom.xml, unless a listener takes passwords",
        "0, false, pom.xml, unless a listener takes passwords"
    })
    void rejectsAUsersFileThatWouldHaveNoEffect(
            String port, String plaintext, String file, String reason) {
        Map<Setting, String> flags =
                Map.of(
                        Setting.KAFKA_PORT,
                        port,
                        Setting.KAFKA_PLAINTEXT,
                        plaintext,
                        Setting.USERS_FILE,
                        file);

        assertThatThrownBy(() -> config(flags))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("users-file", reason);
    }

    @Test
    void acceptsEachLimitItself() throws IOException {
        AgentConfig config =
                config(
                        Map.of(
                                Setting.ELECTION_TIMEOUT, "100ms",
                                Setting.DRAIN_DELAY, "5s",
                                Setting.SEGMENT_BYTES, "64KiB",
                                Setting.CATCH_UP_RATE, "10MiB",
                                Setting.BOOTSTRAP_EXPECT, "99",
                                Setting.MAX_LOG_COPIES, "50000",
                                Setting.ZONE, "eu-1a"));

        assertThat(config.drainDelay()).hasSeconds(5);
        assertThat(config.maxLogCopies()).isEqualTo(50_000);
        assertThat(config.zone()).isEqualTo("eu-1a");
    }

    @Test
    void offsetsAreKeptForWholeMinutesAndWithoutALimitByDefault() throws IOException {
        assertThat(config(Map.of()).offsetsRetention()).isZero();
        assertThat(config(Map.of(Setting.OFFSETS_RETENTION, "44640m")).offsetsRetention())
                .hasDays(31);
        for (String wrong : List.of("30s", "90s", "2147483648m")) {
            assertThatThrownBy(() -> config(Map.of(Setting.OFFSETS_RETENTION, wrong)))
                    .hasMessageContainingAll("offsets-retention", "whole minutes from 1m");
        }
    }

    @Test
    void theLongestTransactionTimeoutIsFromASecondToTwelveHours() throws IOException {
        assertThat(config(Map.of()).transactionMaxTimeout()).hasHours(12);
        for (String wrong : List.of("0s", "999ms", "12h1s")) {
            assertThatThrownBy(() -> config(Map.of(Setting.TRANSACTION_MAX_TIMEOUT, wrong)))
                    .hasMessageContainingAll("transaction-max-timeout", "from 1s to 12h");
        }
    }

    @Test
    void kafkasClientsGetTheHostOfTheOtherClientsByDefault() throws IOException {
        KafkaConfig usual = config(Map.of(Setting.KAFKA_PORT, "9092")).kafka().orElseThrow();
        Map<Setting, String> flags =
                Map.of(
                        Setting.KAFKA_PORT, "9092",
                        Setting.ADVERTISE_KAFKA_ADDR, "k.example:1",
                        Setting.USERS_FILE, "pom.xml");
        KafkaConfig chosen = config(flags).kafka().orElseThrow();

        assertThat(usual.listeners().getFirst().advertised()).hasToString("127.0.0.1:9092");
        assertThat(usual.usersFile()).contains(Path.of("acl/users.scram"));
        assertThat(chosen.listeners().getFirst().advertised()).hasToString("k.example:1");
        assertThat(chosen.usersFile()).contains(Path.of("pom.xml"));
    }

    @ParameterizedTest
    @CsvSource({"ENGINE, atomix, the engine is jraft", "BIND_ADDR, 192.0.2.7, a loopback address"})
    void rejectsAKafkaPortThatItCannotServe(Setting setting, String value, String condition) {
        Map<Setting, String> flags =
                Map.of(Setting.KAFKA_PORT, "9092", Setting.KAFKA_PLAINTEXT, "true", setting, value);

        assertThatThrownBy(() -> config(flags))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageEndingWith(condition);
    }

    private static AgentConfig config(Map<Setting, String> flags) throws IOException {
        return AgentConfig.of(Configuration.read(flags, Map.of()));
    }

    @ParameterizedTest
    @CsvSource({"b:1, auto, 1", "dns:///nodes:1, auto, 2", "dns:///nodes:1, 1, 1", "b:1, 3, 3"})
    void aDnsNameMustLeadToAnotherNodeBeforeItBootstraps(String seeds, String expect, int nodes)
            throws IOException {
        AgentConfig config =
                config(Map.of(Setting.START_JOIN_ADDRS, seeds, Setting.BOOTSTRAP_EXPECT, expect));

        assertThat(config.node().expected()).isEqualTo(nodes);
    }
}
