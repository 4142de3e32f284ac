package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.loadbalance.Proglog;

/// The setting `kafka-settings` on a node of `serve`.
final class KafkaDefaultsTest {

    @Test
    @Tag("seconds")
    void topicsOfBothPortsGetTheDefaults(@TempDir Path directory) throws Exception {
        try (TestAgents agents = TestAgents.in(directory)) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            agents.settings("a")
                    .put(Setting.KAFKA_SETTINGS, "num.partitions=3,log.cleanup.policy=compact");
            agents.start("a");
            Background.until(() -> agents.isReady("a"));
            try (Admin admin = kafka.admin("root");
                    Proglog root = agents.connect("root")) {
                var declared = new NewTopic("table", Optional.empty(), Optional.empty());
                admin.createTopics(List.of(declared)).all().get();
                var _ = root.logs().create("own");

                assertThat(List.of("table:2", "own"))
                        .map(name -> root.logs().describe(name).getSettingsMap())
                        .containsOnly(Map.of("cleanup.policy", "compact"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"num.partitions", "num.partitions=1,num.partitions=2", "num.partition=1"})
    void namesTheOriginOfAnInvalidList(String list) {
        Configuration settings =
                Configuration.withoutFile(Map.of(Setting.KAFKA_SETTINGS, list), Map.of());

        assertThatThrownBy(() -> AgentConfig.of(settings))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("--kafka-settings");
    }
}
