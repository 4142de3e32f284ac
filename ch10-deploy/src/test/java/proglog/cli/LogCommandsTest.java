package proglog.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.cli.terminal.PartitionTables;
import proglog.logs.v1.CopyInfo;

/// What the commands for single logs and for positions ask a node for, and what they print.
final class LogCommandsTest {

    private final FakeNode node;

    LogCommandsTest(@TempDir Path folder) throws IOException {
        node = new FakeNode(folder).add("t", "a", "b", "c").add("t:1", "x").add("u");
        var down = CopyInfo.newBuilder().setNode("b").setProblem("the node is down");
        node.change("u", log -> log.addCopies(down));
        node.positions("t").putAll(Map.of("billing", 1L, "group:g", 3L));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void describesOnePartition() {
        node.change("t:1", log -> log.setIsStale(true));

        assertThat(node.run("log describe t:1").printed())
                .contains("use ./proglog topic describe t", "[0, 1)", PartitionTables.STALE);
    }

    @Test
    void theTopicCommandDiscardsTheOffsetsOfGroups() {
        node.add("kafka:groups");

        assertThat(node.rows(0, "topic delete kafka:groups --discard-group-offsets"))
                .containsExactly("deleted kafka:groups");
        assertThat(node.changes).containsExactly("delete kafka:groups");
    }

    @Test
    void recoversOnlyWithAConfirmation() {
        assertThat(node.run("log recover t").printed())
                .contains("once for each partition", "[0, 3)", "confirm with --yes");
        assertThat(node.run("log recover u --yes").printed())
                .startsWith("u continues from its replica on b")
                .contains("records from offset 0 on are lost");
        assertThat(node.changes).containsExactly("recover u");
    }

    @Test
    void saysBeforeARecoveryThatThePartitionGoesOnEmpty() {
        node.add("blank").change("blank", log -> log.setLeader(""));
        node.failures.put("RecoverLog blank", Status.FAILED_PRECONDITION);

        assertThat(node.run("log recover blank").printed())
                .contains("leaves 'blank' empty; confirm with --yes");
        assertThat(node.run("log recover blank --yes").printed())
                .containsSubsequence("leaves 'blank' empty", "as scripted");
    }

    @Test
    void passesOnADenialWithoutAdvisingAWiderRule() {
        node.failures.put("DescribeLog u", Status.PERMISSION_DENIED);

        assertThat(node.rows(4, "log describe u"))
                .singleElement()
                .asString()
                .endsWith("as scripted");
    }

    @ParameterizedTest
    @CsvSource({
        "topic delete u --discard-group-offsets, 2, is only for kafka:groups",
        "topic delete kafka:groups u --discard-group-offsets, 2, is only for kafka:groups",
        "topic delete kafka:groups --yes, 2, topic delete kafka:groups --discard-group-offsets",
        "positions billing --log u --reset first --delete, 2, use either",
        "positions --log u --delete, 2, --delete needs the name",
        "positions --log u --reset first, 2, --reset needs the name",
        "positions billing --log u, 2, no consumer 'billing'"
    })
    void aMistakeChangesNothing(String command, int exitCode, String reason) {
        assertThat(node.rows(exitCode, command).getLast()).contains(reason);
        assertThat(node.changes).isEmpty();
    }

    @Test
    void listsThePositionsInEachPartition() {
        assertThat(node.rows(0, "positions --topic t"))
                .containsExactly(
                        "consumer|partition|position|lag",
                        "billing|0|1|2",
                        "billing|1|-|1",
                        "group:g|0|3|0",
                        "group:g|1|-|1");
    }

    @Test
    void findsAConsumerByItsEscapedNameAndWarnsOfALostPosition() {
        node.positions("u").putAll(Map.of("a\033", 1L, "A", 0L));

        assertThat(node.rows(0, "positions --log u a\\u{1b}"))
                .hasSize(3)
                .startsWith("consumer|position|lag", "a\\u{1b}|1|0")
                .last()
                .asString()
                .contains("past the end of the log");
    }

    @Test
    void saysThatAResetHasMadeANewConsumer() {
        assertThat(node.rows(0, "positions new --log u --reset first"))
                .containsExactly(
                        "consumer|position|lag",
                        "new|0|0",
                        "proglog: 'new' had no position before: it is a new consumer");
    }

    @Test
    void deletesAPositionWhereThereIsOne() {
        assertThat(node.rows(0, "positions billing --topic t --delete"))
                .containsExactly(
                        "proglog: deleted the position of 'billing' in partition 0, which was 1");
        assertThat(node.positions("t")).containsOnlyKeys("group:g");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "log list",
                "log describe u",
                "topic trim u --offset end",
                "topic list",
                "topic create new",
                "groups",
                "positions --log t"
            })
    void failsWhenTheOutputIsLost(String command) {
        PrintWriter lost = new PrintWriter(PrintWriter.nullWriter());
        lost.close();
        StringWriter said = new StringWriter();
        String[] words = command.split(" ");

        int exitCode =
                Main.commandLine(node.cli().context(), List.of(words))
                        .setOut(lost)
                        .setErr(new PrintWriter(said, true))
                        .execute(words);

        assertThat(exitCode).isOne();
        assertThat(said.toString()).contains("the output cannot be written");
    }

    @Test
    void aListOfLogsNeedsNoNote() {
        assertThat(node.rows(0, "log list"))
                .hasSize(4)
                .startsWith("log|offsets|size|leader|replicas");
    }
}
