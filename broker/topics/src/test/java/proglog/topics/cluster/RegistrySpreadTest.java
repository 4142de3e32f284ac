package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeEntry;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Registry;
import proglog.topics.v1.ReplicaEntry;

/// Which nodes must confirm a revocation although they are no voters.
final class RegistrySpreadTest {

    @Test
    void aSilentNodeCountsUntilItHasLeft() {
        Registry.Builder registry = Registry.newBuilder();
        List.of("registered", "stopped", "gone", "holder", "of the former cluster")
                .forEach(name -> registry.putNodes(name, NodeEntry.getDefaultInstance()));
        registry.putNodes("emptied", NodeEntry.newBuilder().setIsDraining(true).build());
        CatalogueState all =
                CatalogueState.newBuilder()
                        .setRegistry(registry)
                        .putPartitions(
                                "a",
                                PartitionEntry.newBuilder()
                                        .addReplicas(ReplicaEntry.newBuilder().setNode("holder"))
                                        .build())
                        .build();
        NodeReport stopping = NodeReport.newBuilder().setIsStopping(true).build();
        Map<String, NodeReport> heard =
                Map.of(
                        "heard",
                        NodeReport.getDefaultInstance(),
                        "stopped",
                        stopping,
                        "holder",
                        stopping);

        assertThat(
                        RegistrySpread.formerVoters(
                                all,
                                heard,
                                Set.of("registered", "stopped", "gone", "emptied"),
                                "gone"::equals))
                .containsExactly("emptied", "heard", "holder", "registered");
    }
}
