package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.cli.FakeNode;
import proglog.grpc.cli.LogConnection;
import proglog.loadbalance.Message;
import proglog.loadbalance.Topic;

/// What `produce` makes of its lines: keys, headers and null values.
final class ProduceMessagesTest {

    private final FakeNode node;

    ProduceMessagesTest(@TempDir Path folder) throws IOException {
        node = new FakeNode(folder).add("one").add("two").add("two:1");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aLineHasItsKeyBeforeTheFirstDelimiter() {
        List<String> offsets =
                node.rows(
                        0,
                        "produce --log one -K :: --key usual -H h=a=b --null -",
                        "k::v::w",
                        "a:b:",
                        "empty::",
                        "::v",
                        "gone::-");

        assertThat(offsets).containsExactly("0", "1", "2", "3", "4");
        assertThat(node.messages("one"))
                .isEqualTo(
                        Stream.of(
                                        Message.of("v::w").withKey("k"),
                                        Message.of("a:b:").withKey("usual"),
                                        Message.of("").withKey("empty"),
                                        Message.of("v").withKey(""),
                                        Message.of(Bytes.NULL).withKey("gone"))
                                .map(message -> message.withHeader("h", "a=b"))
                                .toList());
    }

    @Test
    void jsonGoesBeforeTheOptionsAndBlankLinesAreSkipped() {
        node.rows(
                0,
                "produce --log one -J --key usual -H b=2",
                "{\"key\":\"k\",\"text\":\"v\",\"headers\":[{\"name\":\"a\",\"text\":\"1\"}]}",
                " ",
                "{\"text\":null}");

        assertThat(node.messages("one"))
                .containsExactly(
                        Message.of("v").withKey("k").withHeader("a", "1").withHeader("b", "2"),
                        Message.of(Bytes.NULL).withKey("usual").withHeader("b", "2"));
    }

    @Test
    void aKeyChoosesThePartitionOfATopic() {
        int partition = Topic.partitionOf(Bytes.utf8("k"), 2);

        assertThat(node.rows(0, "produce --topic two --key k", "a", "b"))
                .containsExactly(partition + " 0", partition + " 1");
        assertThat(node.messages(partition == 0 ? "two" : "two:1"))
                .containsExactly(Message.of("a").withKey("k"), Message.of("b").withKey("k"));
    }

    @ParameterizedTest
    @CsvSource({
        "'', use --topic instead of --log",
        "--key k, all keys go to this one",
        "-K :, all keys go to this one"
    })
    void onePartitionOfSeveralIsNamedAsSuch(String option, String advice) {
        assertThat(node.rows(0, "produce --log two:1 " + option, "a").getFirst())
                .startsWith("proglog: 'two:1' is only one of 2 partitions (two, two:1); ")
                .endsWith(advice);
    }

    @ParameterizedTest
    @CsvSource({
        "cleanup.policy, compact, b, each record needs a key",
        "max.message.bytes, 6, k:bb, 'max.message.bytes, which is 6'"
    })
    void nothingIsSentAfterALineThatTheTopicWouldReject(
            String setting, String value, String line, String reason) {
        node.change("one", log -> log.putSettings(setting, value));

        assertThat(node.run("produce --log one -K :", "k:a", line, "k:c").printed())
                .contains(reason);
        assertThat(node.messages("one")).containsExactly(Message.of("a").withKey("k"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"key\":\"k\",\"text\":\"b\"}",
                "{\"text\":null}",
                "{\"text\":\"b\",\"headers\":[{\"name\":\"h\",\"text\":\"\"}]}"
            })
    void theDefaultLogTakesOnlyValues(String line) {
        assertThat(node.run("produce -J", "{\"text\":\"a\"}", line).printed())
                .contains("the default log has no keys, headers or null values");
        assertThat(node.records("").offsets().next()).isOne();
        assertThat(node.records("").read(0).value()).isEqualTo(Bytes.utf8("a"));
    }

    @ParameterizedTest
    @CsvSource({
        "--key k, add --log or --topic",
        "-K :, add --log or --topic",
        "--null x, add --log or --topic",
        "-H a=b, add --log or --topic",
        "--log one -J -K :, remove -K and --null",
        "--log one -J --repartition, --repartition needs -J and --topic",
        "--log one -J --null x, remove -K and --null",
        "--log one --key-delimiter=, --key-delimiter is empty",
        "--log one -H =b, '--record-header is name=value, not =b'",
        "--log one --topic one, use either --log or --topic",
        "--topic owo, there is no topic 'owo'; did you mean 'two'?",
        "--topic other, to create it: ./proglog topic create other"
    })
    void explainsAMistake(String options, String reason) {
        assertThat(node.rows(2, "produce " + options, "a").getFirst()).endsWith(reason);
    }

    @Test
    void aSenderReportsEachLineAndFinishesItsTarget() throws InterruptedException {
        AtomicBoolean isFinished = new AtomicBoolean();
        var target =
                new LogConnection.Sender() {
                    @Override
                    public List<CompletableFuture<OffsetRange>> send(List<Bytes> values) {
                        return List.of(CompletableFuture.completedFuture(new OffsetRange(7, 8)));
                    }

                    @Override
                    public void finish() {
                        isFinished.set(true);
                    }
                };
        MessageSender sender = MessageSender.toPartition(JsonMessages::parse, target);

        assertThat(sender.send(List.of(Bytes.EMPTY, Bytes.utf8("{\"text\":\"a\"}"))))
                .map(CompletableFuture::join)
                .containsExactly(new OffsetRange(0, 0), new OffsetRange(7, 8));
        sender.finish();
        assertThat(isFinished).isTrue();
    }

    @Test
    void aConnectionToATopicEndsWhenItIsClosed() throws IOException {
        MessageOptions options = new MessageOptions(node.cli().context());
        new CommandLine(CommandSpec.create())
                .addMixin("server", options)
                .parseArgs("-J", "--topic", "one");
        var _ = node.records("").append(Bytes.utf8("a"));
        LogConnection connection = options.connect();

        try (connection) {
            assertThat(options.readsJson()).isTrue();
            assertThat(connection.offsets()).isEqualTo(connection.log().offsets());
        }

        assertThat(((ManagedChannel) connection.channel()).isShutdown()).isTrue();
    }

    @Test
    void aCopyStopsBeforeAPartitionThatTheTopicLacks() {
        String[] lines = {
            "{\"partition\":1,\"text\":\"a\"}",
            "{\"partition\":2,\"key\":\"k\",\"text\":\"b\"}",
            "{\"partition\":0,\"text\":\"c\"}"
        };

        assertThat(String.join("\n", node.rows(2, "produce --topic two -J", lines)))
                .contains("line 2 ", "from partition 2, and the last partition of 'two' is 1");
        assertThat(node.messages("two:1")).containsExactly(Message.of("a"));
        assertThat(node.messages("two")).isEmpty();

        node.rows(0, "produce --topic one -J --repartition", lines);
        assertThat(node.messages("one")).hasSize(3);
    }
}
