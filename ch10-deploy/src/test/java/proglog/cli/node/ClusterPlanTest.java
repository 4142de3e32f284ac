package proglog.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.agent.Setting;
import proglog.consensus.EngineKind;

final class ClusterPlanTest {

    @Test
    void givesTheNodesTheirZonesInTurn(@TempDir Path folder) {
        var plan = new ClusterPlan(4, 9400, EngineKind.JRAFT, Map.of(Setting.ZONE, "a,b,c"));
        ClusterPlan stored = ClusterPlan.parse(plan.text());

        assertThat(new ClusterDirectory(folder).nodes(stored))
                .extracting(node -> stored.yaml(node).replaceAll("[\"'\n]", ""))
                .containsExactly("zone: a", "zone: b", "zone: c", "zone: a");
    }
}
