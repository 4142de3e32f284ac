package proglog.topics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.consensus.PeerNetwork;
import proglog.topics.partition.LoneReplica;
import proglog.topics.replicas.Routes;
import proglog.topics.replicas.ScriptedNode;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaReport;

@Tag("seconds")
final class TopicDraftTest {

    @Test
    void namesTheFirstLeaderOfANewPartition(@TempDir Path certificates, @TempDir Path data)
            throws IOException {
        try (PeerNetwork network = LoneReplica.network(certificates)) {
            ScriptedNode node = new ScriptedNode(network, data);
            try (ScriptedNode.Running running = node.start(Duration.ofHours(1))) {
                node.reports(
                        PartitionEntry.getDefaultInstance(), ReplicaReport.getDefaultInstance());
                ScriptedNode.await(() -> node.context.reports().of("b").isPresent());
                var changes = new TopicChanges(new Routes(node.context, running.reconciler()));
                var draft = new TopicDraft(changes, node.catalogue.state(), Deadline.never());

                var created =
                        draft.create(new TopicCreation("t", 0, 2, 7, Map.of(), false, List.of()));

                assertThat(created)
                        .extracting(PartitionEntry::getFirstLeader)
                        .containsExactly("b", "b");
            }
        }
    }
}
