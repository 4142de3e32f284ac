package proglog.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.agent.Setting;
import proglog.consensus.EngineKind;

/// The stored plan of a local cluster.
final class ClusterDirectoryTest {

    private final ClusterDirectory directory;

    ClusterDirectoryTest(@TempDir Path folder) {
        this.directory = new ClusterDirectory(folder.resolve("cluster"));
    }

    @Test
    void hasNoPlanAtFirst() throws IOException {
        assertThat(directory.plan()).isEmpty();
        assertThat(directory.nodes()).isEmpty();
    }

    @Test
    void storesThePlan() throws IOException {
        directory.write(LocalClusters.plan(2, 9400));

        assertThat(directory.plan()).contains(LocalClusters.plan(2, 9400));
        assertThat(directory.nodes())
                .isEqualTo(
                        List.of(
                                new LocalNode(directory.path(), 0, 9400),
                                new LocalNode(directory.path(), 1, 9410)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nodes=3", "nodes=three\nport=8400", "nodes=3\nport=123456"})
    void rejectsADamagedPlan(String text) throws IOException {
        directory.write(LocalClusters.plan(1, 9400));
        Path file = directory.path().resolve("cluster.properties");
        Files.writeString(file, text);

        assertThatThrownBy(directory::plan)
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(file + ": ")
                .hasMessageEndingWith("not a number");
    }

    @Test
    void keepsSettings() {
        ClusterPlan plan =
                new ClusterPlan(3, 9400, EngineKind.ATOMIX, Map.of(Setting.SEGMENT_BYTES, "1MiB"));

        assertThat(ClusterPlan.parse(plan.text())).isEqualTo(plan);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "9, 65445", "3, 8400"})
    void acceptsOneToNineNodes(int nodes, int port) {
        assertThat(ClusterPlan.parse(LocalClusters.plan(nodes, port).text()))
                .isEqualTo(LocalClusters.plan(nodes, port));
    }

    @ParameterizedTest
    @CsvSource({
        "0, 8400, 'a local cluster has 1 to 9 nodes, not 0'",
        "10, 8400, 'a local cluster has 1 to 9 nodes, not 10'",
        "1, 0, '1 nodes from port 0 on need ports up to 10'",
        "9, 65446, '9 nodes from port 65446 on need ports up to 65536'"
    })
    void rejectsOtherPlans(int nodes, int port, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LocalClusters.plan(nodes, port))
                .withMessage(reason);
    }
}
