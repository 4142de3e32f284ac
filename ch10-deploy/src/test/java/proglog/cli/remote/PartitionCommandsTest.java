package proglog.cli.remote;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.cli.TestCli;

/// What the commands say about topics and partitions, on a local cluster of one node.
@Tag("seconds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PartitionCommandsTest {

    private TestCli cli;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        cli = TestCli.withQuickNodes(folder);
        assertThat(cli.run("up", "1").exitCode()).isZero();
        assertThat(cli.run("topic", "create", "orders", "--partitions", "3").exitCode()).isZero();
        assertThat(cli.run("topic", "create", "single").exitCode()).isZero();
    }

    @AfterAll
    void stop() {
        cli.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "produce --log %s",
                "consume --log %s",
                "consume --name a --log %s",
                "offsets --log %s",
                "positions --log %s",
                "log describe %s",
                "log recover %s",
                "log move %s --from node-0"
            })
    void aCommandOnOnePartitionOfSeveralSaysSo(String command) {
        for (String log : new String[] {"orders", "orders:2"}) {
            TestCli.Result result = cli.run(command.formatted(log).split(" "));

            assertThat(result.printed())
                    .containsOnlyOnce(
                            "'%s' is only one of 3 partitions (orders, orders:1 to orders:2)"
                                    .formatted(log));
            assertThat(result.records()).doesNotContain("partition");
        }
        assertThat(cli.run(command.formatted("single").split(" ")).printed())
                .doesNotContain("partition");
    }

    @Test
    void produceReadsKeysFromUtf16AndSaysWhereTheyGo() {
        var input = new ByteArrayInputStream("4711,pen\r\n4712,ink\r\n".getBytes(UTF_16));

        assertThat(cli.run(input, "produce", "--log", "orders:1", "-K", ",").printed())
                .contains("all keys go to this one");

        assertThat(cli.run("consume", "--log", "orders:1", "-f", "[%k=%s]").records())
                .isEqualTo("[4711=pen][4712=ink]");
    }

    @Test
    void oneNodeIsBalancedAndCannotBeEmptied() {
        assertThat(cli.run("rebalance").printed()).endsWith("nothing to do\n");
        assertThat(cli.run("rebalance", "--yes").printed()).endsWith("is balanced\n");
        assertThat(cli.run("rebalance", "--without", "node-0", "--yes"))
                .returns(1, TestCli.Result::exitCode)
                .extracting(TestCli.Result::printed)
                .asString()
                .contains("only 0 of the nodes would remain");
        assertThat(cli.run("rebalance", "--without", "node-7").exitCode()).isEqualTo(2);
        assertThat(cli.run("rebalance", "--rate", "0").exitCode()).isEqualTo(2);
        assertThat(cli.run("rebalance", "--as", "nobody").exitCode()).isEqualTo(4);
    }

    @Test
    void onlyItsOwnOptionDeletesTheLogOfTheGroups() {
        assertThat(cli.run("topic", "delete", "kafka:groups", "--yes").printed())
                .contains("is internal", "--discard-group-offsets");
        assertThat(cli.run("topic", "delete", "single", "--discard-group-offsets").exitCode())
                .isEqualTo(2);
    }

    @Test
    void statusShowsEachLog() {
        TestCli.Result status = cli.run("status");

        assertThat(status.printed()).containsPattern("single +node-0 +\\d+ +\\[0, 0\\) +0 +0");
        assertThat(status.exitCode()).isZero();
    }

    @Test
    void printsTheFormatOfTheCluster() {
        assertThat(cli.run("status").printed().lines()).contains("format 9");
        Background.until(() -> cli.run("servers").printed().lines().anyMatch("format 9"::equals));
    }

    private TestCli.Result run(String input, String command) {
        return cli.run(new ByteArrayInputStream(input.getBytes(UTF_8)), command.split(" "));
    }

    private List<String> lines(String input, String command) {
        TestCli.Result result = run(input, command);
        assertThat(result.exitCode()).as(result.printed()).isZero();
        return result.printed().lines().map(line -> line.replaceAll(" +", " ")).toList();
    }

    private List<String> lines(String command) {
        return lines("", command);
    }

    @Test
    void aTopicIsWrittenByKeyAndReadAsAWhole() {
        lines("topic create keyed --partitions 2");
        String consume = "consume --topic keyed -f %p:%o:%k=%s\\n";

        assertThat(lines("a:1\nd:2\na:3\na:-\n", "produce --topic keyed -K : --null -"))
                .containsExactly("0 0", "1 0", "0 1", "0 2");
        assertThat(lines("offsets --topic keyed")).containsExactly("0 [0, 3)", "1 [0, 1)");
        assertThat(lines(consume + " --since 1h")).hasSize(4);
        assertThat(lines(consume + " --tail 1")).containsExactlyInAnyOrder("0:2:a=NULL", "1:0:d=2");
        assertThat(lines(consume + " --from 2")).containsExactly("0:2:a=NULL");
        assertThat(run("", consume + " --from 4").exitCode()).isEqualTo(5);

        List<String> first = lines(consume + " --name me --follow --count 3");
        assertThat(lines(consume + " --name me")).hasSize(1).doesNotContainAnyElementsOf(first);
        assertThat(run("", "positions --topic keyed me --reset 2").exitCode()).isEqualTo(5);
        assertThat(lines("positions --topic keyed")).endsWith("me 0 3 0 root", "me 1 1 0 root");
        assertThat(lines("positions --topic keyed me --reset 1"))
                .endsWith("me 0 1 2 root", "me 1 1 0 root");
        assertThat(lines("positions --topic keyed me --delete")).hasSize(2);
        assertThat(lines("w\nx\ny\nz\n", "produce --topic keyed --output ranges"))
                .containsExactly("0 [3, 5)", "1 [1, 3)");
    }

    @Test
    void jsonKeepsKeysHeadersNullsAndBinaryData() {
        lines("topic create dead");
        String records =
                """
                {"key":"k","headers":[{"name":"a","text":null},{"name":"a","text":""}],"text":null}
                {"keyBase64":"/w==","headers":[{"name":"","base64":"/gA="}],"base64":"gAoN"}
                {"key":"","text":""}
                {"text":"two\\r\\nlines\\u0000"}
                """;
        byte[] saved = records.replace("\n", "\r\n \r\n").getBytes(UTF_16);

        assertThat(
                        cli.run(new ByteArrayInputStream(saved), "produce", "--log", "dead", "-J")
                                .printed())
                .isEqualTo("0\n1\n2\n3\n");
        lines(run("", "consume --topic dead -J").records(), "produce --topic dead -J");
        assertThat(
                        run("", "consume --log dead -J")
                                .records()
                                .replaceAll("\"offset.*?Z\",(\"timestamp\":\\d+,)?", ""))
                .isEqualTo(records + records);

        TestCli.Result broken =
                run("{\"text\":\"a\"}\n\nb\n{\"text\":\"c\"}\n", "produce --topic dead -J");
        assertThat(broken.printed()).contains("line 3 ");
        assertThat(broken.exitCode()).isEqualTo(2);
        assertThat(lines("consume --log dead --from 8")).containsExactly("a");
    }

    @Test
    void aGroupIsDescribedResetAndDeletedWhenItsMembersHaveLeft() throws IOException {
        lines("topic create read --partitions 2");
        lines("w\nx\ny\nz\n", "produce --topic read");
        Properties settings =
                Utils.loadProps(cli.directory().path().resolve("client.properties").toString());
        settings.putAll(
                Map.of("group.id", "g", "client.id", "till", "enable.auto.commit", "false"));
        String reset = "groups g --topic read --reset ";

        try (var member =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of("read"));
            Background.until(() ->
                    member.poll(Duration.ofMillis(50)).isEmpty() && !member.assignment().isEmpty());
            member.commitSync(Map.of(new TopicPartition("read", 1), new OffsetAndMetadata(1)));
            String id = member.groupMetadata().memberId();

            assertThat(lines("groups g"))
                    .contains(
                            "g Stable 1 3 read",
                            "read 0 - 2 2 " + id,
                            "read 1 1 2 1 " + id,
                            id + " till - 127.0.0.1 2");
            assertFails(reset + "first", 1, "has members");
            assertFails("groups g --delete --yes", 1, "has members");
            assertFails("groups g --topic read --delete --yes", 1, "consumers of the topic");
            lines("groups g --topic single --delete --yes");
        }
        Background.until(() -> run("", reset + "end").exitCode() == 0);
        assertThat(lines(reset + "1h")).endsWith("read 2 0 2", "read:1 2 0 2");
        assertThat(lines("groups")).endsWith("g Empty 0 4 read");
        assertThat(lines("groups --topic single")).hasSize(1);
        assertThat(run("", "groups other").exitCode()).isEqualTo(2);

        assertFails("groups g --delete", 1, "add --yes");
        assertFails("groups g --delete-offsets --yes", 2, "--topic or --log");
        lines("groups g --log read:1 --delete --yes");
        assertThat(lines("groups g")).endsWith("read 0 0 2 2 -", "read 1 - 2 2 -");
        assertThat(lines("group list")).endsWith("g Empty 0 4 read");
        lines("group offset-delete g -t read --yes");
        assertThat(lines("group describe g")).endsWith("g Empty 0 - -");
        assertThat(lines("group delete g --yes"))
                .containsExactly("deleted the group 'g' with its offsets");
        assertFails("groups g --delete --yes", 2, "there is no consumer group 'g'");
    }

    private void assertFails(String command, int exitCode, String message) {
        TestCli.Result result = run("", command);
        assertThat(result.printed()).contains(message);
        assertThat(result.exitCode()).as(result.printed()).isEqualTo(exitCode);
    }

    @Test
    void aTopicIsCreatedConfiguredAndGrownAsAWhole() {
        assertThat(lines("topic create --topic whole -p 2 -r 1 -c cleanup.policy=compact"))
                .containsExactly("created whole with 2 partitions");
        lines("topic create whole --if-not-exists");
        assertFails("topic trim whole -o end --yes", 2, "partition 0 of whole: the topic keeps");
        assertThat(
                        lines(
                                "topic alter-config whole --add-config"
                                        + " cleanup.policy=[compact,delete],segment.ms=9000 --set"
                                        + " retention.ms=60000"))
                .endsWith("cleanup.policy=compact,delete", "retention.ms=60000", "segment.ms=9000");
        lines("topic configure whole --delete segment.ms,retention.ms");

        assertThat(lines("topic grow whole --partitions 3").getLast())
                .contains("map to other partitions");
        assertThat(lines("topic add-partitions whole --num 1"))
                .startsWith("whole has 4 partitions");

        assertThat(lines("topic describe whole -p"))
                .contains("partitions 4", "state healthy")
                .containsOnlyOnce("config cleanup.policy=compact,delete")
                .noneMatch(line -> line.contains(".ms="))
                .last(STRING)
                .startsWith("whole 3 node-0 node-0 node-0 [0, 0) ");
        assertThat(lines("topics ls --regex wh.*"))
                .hasSize(2)
                .last(STRING)
                .startsWith("whole 4 1 ");
        assertThat(lines("topic describe whole --under-replicated-partitions")).isEmpty();
        assertThat(lines("log describe whole:3"))
                .contains("config cleanup.policy=compact,delete")
                .anyMatch(line -> line.endsWith("use ./proglog topic describe whole"));
    }

    @Test
    void aTrimChecksAllPartitionsBeforeItDeletes() {
        lines("topic create trimmed -p 2");
        lines("a\nb\nc\n", "produce --log trimmed");
        lines("d\n", "produce --log trimmed:1");

        assertFails("topic trim trimmed --offset end", 1, "add --yes");
        assertFails(
                "topic trim trimmed --offset 2 --yes", 5, "partition 1 of trimmed is too short");
        assertFails("topic trim trimmed --offset 1 -p 0,2 --yes", 2, "has no partition 2");
        lines("topic trim trimmed --offset @1h");
        assertThat(lines("offsets -t trimmed")).containsExactly("0 [0, 3)", "1 [0, 1)");

        lines("topic trim-prefix trimmed -o 2 -p 0 --no-confirm");
        lines("topic trim trimmed -o 1 --yes");
        assertThat(lines("offsets -t trimmed")).containsExactly("0 [2, 3)", "1 [1, 1)");
        lines("topic trim trimmed -o @now --yes");
        assertThat(lines("offsets -t trimmed")).containsExactly("0 [3, 3)", "1 [1, 1)");
    }

    @Test
    void topicsThatChangeTogetherAreReportedInTheirOrder() {
        assertThat(lines("topic create m3 m2 single m1 --if-not-exists"))
                .containsExactly(
                        "created m3 with 1 partition",
                        "created m2 with 1 partition",
                        "single exists already, and is unchanged",
                        "created m1 with 1 partition");
        assertThat(lines("topic grow m3 m2 m1 --num 1"))
                .containsSubsequence(
                        "m3 has 2 partitions", "m2 has 2 partitions", "m1 has 2 partitions");
        assertThat(lines("topic configure m3 m2 m1 --retain-age 1d"))
                .map(line -> line.split(" keeps ")[0])
                .containsExactly("m3", "m2", "m1");
        assertThat(lines("topic delete m3 m2 m1 --yes"))
                .containsExactly("deleted m3", "deleted m2", "deleted m1");
    }

    @Test
    void severalTopicsAreCheckedTogetherAndAPartialResultIsNoSuccess() {
        assertFails("topic create first single second -p 2", 3, "only 2 of 3 changes are done");
        lines("a\n", "produce --log second:1");

        assertFails(
                "topic delete first second", 1, "partition 1 of 'second' has the records [0, 1)");
        assertFails("topic delete first absent --yes", 2, "there is no topic 'absent'");
        assertThat(lines("topic delete first absent second --if-exists --yes"))
                .containsExactly("deleted first", "deleted second");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    topic describe ordres | did you mean 'orders'?
                    consume --topic ordres | did you mean 'orders'?
                    produce --topic new | to create it: ./proglog topic create new
                    topic delete --yes | name at least one topic
                    topic delete orders:1 --yes | one partition of the topic 'orders'
                    topic delete kafka:groups --yes | is internal
                    topic delete --regex * | not a regular expression
                    topic create orders | there is a topic 'orders' already
                    topic create new -r 3 | the number of nodes, which is 1
                    topic create new -p 0 | must be 1 or more
                    topic create new -c retention=1 | has no setting 'retention'
                    topic configure orders | say what to change
                    topic grow orders --partitions 3 | has 3 partitions already
                    topic grow orders -p 5 --num 2 | give either
                    topic trim orders --offset soon | is not a time
                    """)
    void aMistakeWithATopicIsExplained(String command, String message) {
        assertFails(command, 2, message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", "topic"})
    void consumeCopesWithTheGapsOfCompaction(String kind) {
        String name = "compacted-" + kind;
        String where = " --%s %s ".formatted(kind, name);
        String consume = "consume -f %o\\n" + where;
        lines(
                "topic create --config cleanup.policy=compact --config max.compaction.lag.ms=1 "
                        + name);
        assertThat(run("a:0\nno key\nb:1\n", "produce -K :" + where).printed())
                .contains("line 2", "needs a key");
        assertThat(lines(consume + "--name me")).containsExactly("0");
        lines("a:1\nb:2\na:3\na:4\nc:5\na:6\na:7\n", "produce -K :" + where);

        Background.until(() -> lines(consume).equals(List.of("2", "5", "7")));

        assertThat(lines(consume + "--tail 2")).containsExactly("5", "7");
        assertThat(lines(consume + "--from 3 --count 1")).containsExactly("5");
        assertThat(lines(consume + "--since 1h")).containsExactly("2", "5", "7");
        assertThat(lines(consume + "--name me --count 2")).containsExactly("2", "5");
        assertThat(lines("positions" + where).getLast()).endsWith(" 6 2 root");
        assertThat(lines(consume + "--name me")).containsExactly("7");

        lines("positions me --reset 3" + where);
        assertThat(lines(consume + "--name me")).containsExactly("5", "7");
    }
}
