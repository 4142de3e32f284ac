package proglog.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.LoggedLines;
import proglog.Unzipped;
import proglog.loadbalance.Proglog;

/// Opens the directory and restores the backup that commit 49fcd708 wrote, with a denial for
/// `nobody`, which is of format 7.
///
/// After the backup, `orders` got a record. The node was then made to draw one id for `salaries`
/// and for `clicks`, which got a record each. So it has set the files of `salaries` aside.
@Tag("seconds")
final class EarlierIdsTest {

    private static final String NODE = "node-0";
    private static final String SHARED = "0a8a9a5707070707";

    @TempDir private Path directory;

    @Test
    void servesNeitherOfTwoPartitionsWithOneIdUntilOneIsDeleted() throws IOException {
        Unzipped.into(directory, getClass(), "node-49fcd708.zip");
        Path logs = directory.resolve("node-node-0/logs");

        try (LoggedLines logged = LoggedLines.of("proglog.topics");
                TestAgents agents = TestAgents.in(directory);
                Proglog root = start(agents)) {
            assertHasTheOrders(agents, root, "pen", "ink", "tea");
            for (String topic : List.of("salaries", "clicks")) {
                assertThatThrownBy(() -> root.log(topic).read(0))
                        .hasMessageContaining("'%s' is not served: an earlier version", topic);
            }
            assertThatThrownBy(() -> Backup.write(root.channel(), directory.resolve("backup")))
                    .hasMessageContaining("is not served");
            assertThat(logged.lines())
                    .filteredOn(line -> line.startsWith("ERROR"))
                    .singleElement()
                    .asString()
                    .contains("'clicks' and 'salaries' have the same id " + SHARED, "topic delete");

            root.logs().delete("clicks");

            TestPartitions.awaitWhole(root, "salaries", 1);
            assertThat(TestPartitions.values(root.log("salaries"))).containsExactly("alice 90000");
            assertThat(logs.resolve(SHARED + ".conflict-1/log/00000000000000000001.store"))
                    .content(ISO_8859_1)
                    .contains("click");
        }
    }

    @Test
    void aRecoveryGivesNoPartitionTheFilesOfAnotherWithItsId() throws IOException {
        Unzipped.into(directory, getClass(), "node-49fcd708.zip");
        Path files = directory.resolve("node-node-0/logs/" + SHARED);

        try (TestAgents agents = TestAgents.in(directory)) {
            String report = new Restore(agents.config(NODE)).recover();

            assertThat(files).doesNotExist();
            assertThat(report)
                    .contains(
                            "the files of 'clicks' were set aside in " + files + ".conflict-1",
                            "the files of 'salaries' were set aside in " + files + ".conflict-2");

            Files.move(Path.of(files + ".conflict-2"), files);
            agents.settings(NODE).put(Setting.CLUSTER_ID, "proglog-2");
            try (Proglog root = start(agents)) {
                root.logs().delete("clicks");

                TestPartitions.awaitWhole(root, "salaries", 1);
                assertThat(TestPartitions.values(root.log("salaries")))
                        .containsExactly("alice 90000");
            }
            agents.stop(NODE);

            assertThat(new Restore(agents.config(NODE)).recover()).doesNotContain("set aside");
        }
    }

    @Test
    void restoresABackupAndAllocatesIdsThatItsClusterCannotHaveDrawn() throws IOException {
        Unzipped.into(directory, getClass(), "backup-49fcd708.zip");

        try (TestAgents agents = TestAgents.in(directory)) {
            new Restore(agents.config(NODE)).from(directory.resolve("all.backup"));
            try (Proglog root = start(agents)) {
                assertHasTheOrders(agents, root, "pen", "ink");

                root.logs().create("salaries");
                root.logs().create("clicks");

                long id = root.logs().describe("salaries").getId();
                assertThat(id >>> 32).isNotEqualTo(root.logs().describe("orders").getId() >>> 32);
                assertThat(root.logs().describe("clicks").getId()).isEqualTo(id + 1);
            }
        }
    }

    private static Proglog start(TestAgents agents) throws IOException {
        agents.start(NODE);
        Background.until(() -> agents.isReady(NODE));
        return agents.connect("root");
    }

    private static void assertHasTheOrders(TestAgents agents, Proglog root, String... values)
            throws IOException {
        assertThat(TestPartitions.values(root.log("orders"))).containsExactly(values);
        try (Proglog nobody = agents.connect("nobody")) {
            assertThatThrownBy(() -> nobody.log("orders").read(0))
                    .hasStackTraceContaining("PERMISSION_DENIED");
        }
    }
}
