package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LoggedLines;
import proglog.Unzipped;
import proglog.consensus.ClusterIdentity;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;

/// Restores and recoveries with unchanged settings make clusters that reject each other.
final class RestoredIdentityTest {

    @TempDir private Path directory;
    private TestAgents agents;

    @BeforeEach
    void prepare() {
        agents = TestAgents.in(directory);
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    private ClusterIdentity identity(String node) throws IOException {
        return ClusterIdentity.read(agents.config(node).data());
    }

    @Test
    void eachRestoreAndEachRecoveryHasAnIdentityOfItsOwn() throws IOException {
        Unzipped.into(directory, getClass(), "backup-49fcd708.zip");
        List<ClusterIdentity> all = new ArrayList<>(List.of(ClusterIdentity.NONE));

        for (String node : List.of("a", "b")) {
            Restore files = new Restore(agents.config(node));
            files.from(directory.resolve("all.backup"));
            assertThat(files.identity()).startsWith("the new cluster is proglog/restored-");
            all.add(identity(node));
            files.recover();
            assertThat(files.identity()).startsWith("the new cluster is proglog-2/recovered-");
            all.add(identity(node));
        }

        assertThat(all).doesNotHaveDuplicates();
    }

    @Test
    @Tag("cluster")
    @Tag("slow")
    void theOldNodesReturnAndOnlyAnEmptiedOneJoins() throws IOException {
        restoreTheFirstOfThree();
        String restored = identity("a").qualify("proglog");
        try (Proglog client = agents.connect("root");
                LoggedLines logged = LoggedLines.of("proglog.discovery")) {
            client.log("orders").append(Message.of("after the restore"));

            agents.launch("b"); // these two are a majority of the former cluster
            agents.start("c");
            agents.append(agents.agent("c"), "in the former cluster");

            String reason = "b belongs to the cluster proglog, a to the cluster " + restored;
            Background.until(() -> logged.lines().stream().anyMatch(line -> line.contains(reason)));
            assertThat(agents.agent("a").log().nodes()).hasSize(1);
            assertThat(agents.agent("a").log().offsets().next()).isZero();

            empty("c"); // b looks for it, too
            agents.start("c");
            TestPartitions.awaitWhole(client, "orders", 2);
            agents.stop("c");
            agents.start("c");

            assertThat(identity("c")).isEqualTo(identity("a"));
            assertThat(identity("b")).isEqualTo(ClusterIdentity.NONE);
            TestPartitions.awaitWhole(client, "orders", 2);
            assertThat(TestPartitions.values(client.log("orders")))
                    .containsExactly("in the backup", "after the restore");
        }
    }

    private void restoreTheFirstOfThree() throws IOException {
        Path backup = directory.resolve("monday.backup");
        agents.startThree();
        try (Proglog client = agents.connect("root")) {
            client.logs().create("orders").append(Message.of("in the backup"));
            Backup.write(client.channel(), backup);
            client.log("orders").append(Message.of("after the backup"));
        }
        List.of("b", "c").forEach(agents::stop);
        empty("a");
        new Restore(agents.config("a")).from(backup);
        agents.start("a");
    }

    private void empty(String node) throws IOException {
        agents.stop(node);
        Files.move(agents.config(node).data(), directory.resolve("lost-" + node));
    }
}
