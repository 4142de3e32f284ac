package proglog.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import proglog.agent.Setting;
import proglog.consensus.EngineKind;

/// The files, ports and settings of a local node.
final class LocalNodeTest {

    private static final Path CLUSTER_SCHEME = Path.of("cluster");
    private static final LocalNode FIRST = new LocalNode(CLUSTER_SCHEME, 0, 9400);
    private static final LocalNode SECOND = new LocalNode(CLUSTER_SCHEME, 1, 9410);

    @Test
    void hasItsPortsWithinTen() {
        assertThat(SECOND.ports())
                .containsExactly(
                        Map.entry(9410, "clients"),
                        Map.entry(9411, "gossip"),
                        Map.entry(9412, "Raft"),
                        Map.entry(9413, "operators"),
                        Map.entry(9415, "Kafka's clients"));
        assertThat(SECOND.address()).isEqualTo("127.0.0.1:9410");
        assertThat(SECOND.gossipAddress()).isEqualTo("127.0.0.1:9411");
        assertThat(SECOND.console()).isEqualTo("http://127.0.0.1:9413");
    }

    @Test
    void keepsEverythingInItsFolder() {
        Path folder = CLUSTER_SCHEME.resolve("node-1");

        assertThat(List.of(SECOND.data(), SECOND.log(), SECOND.settings(), SECOND.pidFile()))
                .containsExactly(
                        folder.resolve("data"),
                        folder.resolve("log"),
                        folder.resolve("node.yaml"),
                        folder.resolve("pid"));
    }

    @Test
    void theFirstNodeBootstrapsAndTheOthersJoin() {
        List<LocalNode> both = List.of(FIRST, SECOND);
        ClusterDirectory directory = new ClusterDirectory(CLUSTER_SCHEME);

        assertThat(FIRST.yaml(directory, both, LocalClusters.plan(2, 9400)).lines())
                .contains("node-name: node-0", "rpc-port: 9400", "bootstrap: true")
                .anyMatch(line -> line.contains("127.0.0.1:9411"))
                .noneMatch(line -> line.contains("127.0.0.1:9401"));
        assertThat(SECOND.yaml(directory, both, LocalClusters.plan(2, 9400)).lines())
                .contains("node-name: node-1", "admin-port: 9413", "bootstrap: false")
                .anyMatch(line -> line.contains("127.0.0.1:9401"))
                .noneMatch(line -> line.contains("127.0.0.1:9411"));
    }

    @Test
    void aSingleNodeJoinsNoOther() {
        assertThat(
                        FIRST.yaml(
                                        new ClusterDirectory(CLUSTER_SCHEME),
                                        List.of(FIRST),
                                        LocalClusters.plan(1, 9400))
                                .lines())
                .contains("start-join-addrs: []");
    }

    @Test
    void hasTheSettingsOfItsCluster() {
        ClusterPlan plan =
                new ClusterPlan(
                        1,
                        9400,
                        EngineKind.COURSE,
                        Map.of(Setting.ELECTION_TIMEOUT, "300ms", Setting.TRACE_PRODUCE, "true"));

        assertThat(FIRST.yaml(new ClusterDirectory(CLUSTER_SCHEME), List.of(FIRST), plan).lines())
                .contains("engine: course")
                .endsWith("election-timeout: '300ms'", "trace-produce: 'true'");
    }

    @Test
    void itsListenersMoveWithItsPorts() {
        ClusterPlan plan = withListeners("PLAINTEXT://:9092,SSL://[::1]:9093").validated();

        assertThat(ClusterPlan.parse(plan.text()).yaml(SECOND))
                .isEqualTo("kafka-listeners: 'PLAINTEXT://:9102,SSL://[::1]:9103'\n");
        assertThatIllegalArgumentException()
                .isThrownBy(withListeners("SSL://:9405")::validated)
                .withMessageContaining("PROGLOG_KAFKA_LISTENERS")
                .withMessageContaining("which kafka-port has too");
    }

    private static ClusterPlan withListeners(String listeners) {
        return new ClusterPlan(
                2, 9400, EngineKind.JRAFT, Map.of(Setting.KAFKA_LISTENERS, listeners));
    }

    @Test
    void itsSettingsNameItsPorts() {
        ClusterDirectory directory = new ClusterDirectory(CLUSTER_SCHEME);

        assertThat(SECOND.yaml(directory, List.of(SECOND), LocalClusters.plan(2, 9400)).lines())
                .contains("gossip-port: 9411", "raft-port: 9412", "kafka-port: 9415")
                .contains("acl-model-file: '%s'".formatted(Path.of("cluster/acl/model.conf")));
        assertThat(directory.moving()).hasParentRaw(CLUSTER_SCHEME);
    }
}
