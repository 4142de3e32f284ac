package proglog.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;

final class DueDataTest {

    private final CatalogueState.Builder all = CatalogueState.newBuilder();

    private void add(String name, long retainMillis) {
        PartitionEntry.Builder partition =
                PartitionEntry.newBuilder().setName(name).setId(all.getPartitionsCount());
        all.putPartitions(name, partition.setRetainMillis(retainMillis).build());
    }

    @Test
    void whatIsDueInPartitionsWithoutFilesIsUnknown(@TempDir Path data) throws IOException {
        add("orders", 1000);
        add(PartitionNames.of("orders", 1), 1000);
        add("unlimited", 0);
        add(PartitionNames.GROUPS, 0);
        var node = ConsensusConfig.of(new ClusterNode("a", "127.0.0.1:1", "127.0.0.1:2"), data);

        var due = new DueData(node, all.build(), AgeClock.RUNNING, 5000, 5000);

        assertThat(due.lines(new OffsetsRetention(Duration.ofDays(7))))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("topic orders: unknown for 2 of 2"),
                        line -> assertThat(line).contains("unknown", "files of kafka:groups"));
    }
}
