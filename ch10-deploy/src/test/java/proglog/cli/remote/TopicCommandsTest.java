package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.cli.FakeNode;
import proglog.cli.terminal.PartitionTables;
import proglog.logs.v1.CopyInfo;

/// What the commands for topics ask a node for, and what they print.
final class TopicCommandsTest {

    private final FakeNode node;

    TopicCommandsTest(@TempDir Path folder) throws IOException {
        node = new FakeNode(folder).add("t", "a", "b", "c").add("t:1", "x").add("u");
        var down = CopyInfo.newBuilder().setNode("b").setProblem("the node is down");
        node.change("u", log -> log.addCopies(down).setMissing(1));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void createsEachTopicOnceAndSaysHowManyReplicasItHas() {
        assertThat(node.rows(0, "topic create one t -p 2 -r 1 --if-not-exists"))
                .containsExactly(
                        "created one with 2 partitions", "t exists already, and is unchanged");
        assertThat(node.rows(0, "topic create two"))
                .containsExactly("created two with 1 partition");
        assertThat(node.changes).containsExactly("create one 2 {}", "create two 1 {}");

        node.failures.put("GetServers ", Status.PERMISSION_DENIED);
        assertThat(node.rows(0, "topic create three -r 3"))
                .endsWith("proglog: the replication factor is fixed: for 'three' it is 1, not 3");
    }

    @ParameterizedTest
    @CsvSource({"--partitions 3, 1, 3", "--num 1, 1, 3", "--num 3, 3, 5"})
    void growsATopicAndWarnsOfItsKeys(String option, int added, int total) {
        assertThat(node.run("topic grow t " + option).printed())
                .startsWith("t has %s partitions".formatted(total))
                .contains("now map to other partitions");
        assertThat(node.changes).containsExactly("create t:2 %s {}".formatted(added));
    }

    @ParameterizedTest
    @CsvSource({
        "topic create new, true",
        "topic create t --if-not-exists, false",
        "topic configure t --retain-age 1d, true",
        "topic grow t --num 1, true",
        "topic trim t --offset end --yes, true",
        "topic trim u --offset end, false",
        "topic delete t --yes, true",
        "topic delete t, false",
        "topic list, false"
    })
    void saysWhichClusterItHasChanged(String command, boolean changes) {
        assertThat(node.run(command).changed())
                .matches(changes ? "the cluster at \\S*127.0.0.1:\\d+.*" : "");
    }

    @Test
    void deletesRecordsOnlyWithAConfirmation() {
        assertThat(node.rows(0, "topic delete t --yes")).containsExactly("deleted t");
        assertThat(node.run("topic delete u").printed())
                .startsWith("deleted u")
                .contains("b did not respond");
        assertThat(node.changes).containsExactly("delete t", "delete u");
    }

    @Test
    void goesOnAfterARejectionAndSaysHowMuchIsDone() {
        node.failures.put("DeleteLog t", Status.PERMISSION_DENIED);

        assertThat(node.rows(3, "topic delete t u --yes"))
                .startsWith("proglog: t: as scripted", "deleted u")
                .endsWith("proglog: only 1 of 2 changes are done");
        node.failures.put("DeleteLog u", Status.PERMISSION_DENIED);
        assertThat(node.rows(4, "topic delete t u --yes")).hasSize(2);
        assertThat(node.rows(4, "topic delete t --yes")).containsExactly("proglog: as scripted");
    }

    @Test
    void aTrimShowsWhatItWouldDelete() {
        assertThat(node.rows(1, "topic trim t --offset @2025-01-01T02:00:00Z"))
                .containsExactly(
                        "topic|partition|offsets|deletes",
                        "t|0|[0, 3)|[0, 2)",
                        "t|1|[0, 1)|-",
                        "proglog: to delete these records permanently, add --yes");
        assertThat(node.rows(0, "topic trim u --offset end")).hasSize(1);
        assertThat(node.changes).isEmpty();
    }

    @Test
    void trimsAllPartitionsOrTheChosenOnes() {
        assertThat(node.rows(0, "topic trim t --offset 2 -p 0 --yes"))
                .containsExactly("partition 0 of t has the offsets [2, 3)");
        node.rows(0, "topic trim t --offset end --yes");

        assertThat(node.changes).containsExactly("trim t 2", "trim t 3", "trim t:1 1");
    }

    @ParameterizedTest
    @CsvSource({
        "create a -r 0, 2, must be 1 or more",
        "create a -r 2, 2, exceeds the number of nodes",
        "grow t, 2, give either --partitions",
        "grow t --num 0, 2, it must be 1 or more",
        "grow t --partitions 2, 2, a topic cannot shrink",
        "delete, 2, name at least one topic",
        "delete u t, 1, partition 0 of 't' has the records",
        "trim t -o 2 --yes, 5, partition 1 of t is too short",
        "trim t -o 1 -p 2 --yes, 2, its last partition is 1"
    })
    void aMistakeChangesNothing(String command, int exitCode, String reason) {
        assertThat(node.rows(exitCode, "topic " + command).getFirst()).contains(reason);
        assertThat(node.changes).isEmpty();
    }

    @Test
    void describesOneTopicAfterTheOther() {
        assertThat(node.rows(0, "topic describe"))
                .startsWith("topic|t", "partitions|2")
                .containsSequence("keeps|all records", "")
                .containsSequence("t|1|a|none|[0, 1)|0 B", "", "topic|u")
                .endsWith("u|0|a|b (follower)|none|[0, 0)|0 B");
        assertThat(node.rows(0, "topic list --detailed")).hasSize(4);
        assertThat(node.rows(0, "topic list --output json"))
                .isEqualTo(node.rows(0, "topic list --format json"))
                .hasSize(2)
                .allMatch(line -> line.startsWith("{\"topic\":"));
    }

    @Test
    void showsOnlyThePartitionsWithAProblem() {
        assertThat(node.rows(0, "topic describe --unavailable-partitions")).isEmpty();
        node.change("t:1", log -> log.setLeader(""));

        assertThat(node.rows(0, "topic describe --unavailable-partitions"))
                .hasSize(2)
                .endsWith("t|1|none|none|?|?");
        assertThat(node.rows(0, "topic list --under-replicated-partitions"))
                .hasSize(2)
                .endsWith("u|0|a|b (follower)|none|[0, 0)|0 B");
    }

    @ParameterizedTest
    @CsvSource({
        "topic list, there are no topics, there is no topic on which",
        "log list, there is only the default log, no permission on 1 more"
    })
    void saysWhyAListIsEmptyOrStale(
            String command, String none, String hidden, @TempDir Path folder) throws IOException {
        try (FakeNode empty = new FakeNode(folder)) {
            assertThat(empty.rows(0, command)).hasSize(2).last().asString().contains(none);

            empty.hidden.set(1);
            empty.isStale.set(true);
            assertThat(empty.run(command).printed()).contains(hidden, PartitionTables.STALE);
        }
    }
}
