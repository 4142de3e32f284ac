package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Background;
import proglog.cli.FakeNode;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;
import proglog.loadbalance.TopicConsumer;

/// `consume --topic`.
final class TopicPrinterTest {

    private final FakeNode node;

    TopicPrinterTest(@TempDir Path folder) throws IOException {
        node = new FakeNode(folder).add("t", "a", "b", "c").add("t:1", "x");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 0.0=a 0.1=b 0.2=c 1.0=x",
        "--tail 1, 0.2=c 1.0=x",
        "--from 2, 0.2=c",
        "--since 2025-01-01T01:00:00Z, 0.1=b 0.2=c 1.0=x"
    })
    void printsEachPartitionFromItsStart(String option, String records) {
        assertThat(node.rows(0, "consume --topic t -f %p.%o=%s\\n " + option))
                .containsExactlyInAnyOrder(records.split(" "));
        assertThat(node.positions("t")).isEmpty();
    }

    @Test
    void readsMorePartitionsThanAreInFlightAndOpensNoStreamAtAnEnd() {
        IntStream.range(2, 70).forEach(partition -> node.add("t:" + partition, "v" + partition));
        node.positions("t:1").put("billing", 1L);

        assertThat(node.rows(0, "consume --topic t --name billing"))
                .hasSize(71)
                .doesNotHaveDuplicates();
        assertThat(node.calls).doesNotContain("ConsumeStream t:1", "SavePosition t:1");
        assertThat(IntStream.range(2, 70))
                .allMatch(one -> node.positions("t:" + one).equals(Map.of("billing", 1L)));
    }

    @Test
    void aConsumerStopsAtTheGivenEnds() throws InterruptedException {
        try (Proglog cluster = node.connect();
                TopicConsumer consumer = cluster.topic("t").consumer()) {
            assertThatThrownBy(() -> consumer.stopAt(List.of(1L, 1L, 1L)))
                    .hasMessage("3 ends were given, but the consumer has 2 partitions");
            consumer.stopAt(List.of(2L));
            while (consumer.hasNext()) {
                assertThat(consumer.next().partition()).isZero();
            }

            assertThat(consumer.positions()).containsExactly(2L, 0L);
        }
    }

    @Test
    void aStartMayBeTheEndOfTheLongestPartition() {
        assertThat(node.rows(0, "offsets --topic t")).containsExactly("0 [0, 3)", "1 [0, 1)");
        assertThat(node.rows(0, "offsets")).containsExactly("[0, 0)");
        assertThat(node.rows(0, "consume --topic t --from 3")).isEmpty();
        assertThat(node.rows(5, "consume --topic t --from 4"))
                .containsExactly("proglog: offset 4 is outside [0, 3)");
    }

    @Test
    void aNamedConsumerContinuesAfterWhatItHasPrinted() {
        node.positions("t:1").put("billing", 1L);

        assertThat(node.rows(0, "consume --topic t --name billing --count 2"))
                .containsExactly("a", "b");
        assertThat(node.positions("t")).containsEntry("billing", 2L);
        assertThat(node.rows(0, "consume --topic t --name billing")).containsExactly("c");
    }

    @Test
    void aFollowerOfOnePartitionSavesItsStartBeforeARecordHasCome() throws InterruptedException {
        node.add("empty");

        try (var following =
                Background.start(
                        () -> node.rows(0, "consume --log empty --name n --follow --count 1"))) {
            Background.until(() -> node.positions("empty").equals(Map.of("n", 0L)));
            var _ = node.records("empty").append(Message.of("y").toEnvelope());

            assertThat(following.result()).containsExactly("y");
        }
    }

    @Test
    void aPositionPastTheEndNamesItsPartitionAndTheWayOut() {
        node.positions("t:1").put("billing", 2L);

        assertThat(node.rows(5, "consume --topic t --name billing"))
                .containsExactly(
                        "proglog: consumer 'billing' is at position 2, and that is past the end of"
                                + " the log, [0, 1); to continue, run: ./proglog positions billing"
                                + " --log t:1 --reset next");
    }

    @Test
    void aFollowerFlushesAndSavesWhileItWaits() throws InterruptedException {
        ByteArrayOutputStream seen = new ByteArrayOutputStream();
        String[] command = "consume --topic t --name billing --follow --count 5".split(" ");

        try (var following =
                Background.start(
                        () -> node.cli().exitCode(new BufferedOutputStream(seen), command))) {
            Background.until(() ->
                    node.positions("t").equals(Map.of("billing", 3L))
                            && node.positions("t:1").equals(Map.of("billing", 1L)));
            assertThat(seen.toString(StandardCharsets.UTF_8)).hasLineCount(4);
            var _ = node.records("t:1").append(Message.of("y").toEnvelope());

            assertThat(following.result()).isZero();
            assertThat(seen.toString(StandardCharsets.UTF_8)).endsWith("y\n");
        }
    }

    @Test
    void noPartitionIsLeftOutBecauseANodeHasNotHeardOfIt() throws InterruptedException {
        node.latest.add("t:1");

        assertThat(node.rows(0, "consume --topic t")).containsExactlyInAnyOrder("a", "b", "c", "x");
        assertThat(node.rows(0, "offsets --topic t")).containsExactly("0 [0, 3)", "1 [0, 1)");
        try (Proglog cluster = node.connect();
                TopicConsumer consumer = cluster.topic("t").consumer()) {
            consumer.stopAtEnd();
            assertThat(consumer.positions()).hasSize(2);
        }
    }
}
