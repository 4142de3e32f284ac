package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import proglog.Deadline;
import proglog.cli.FakeNode;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.ListLogsResponse;

/// The names and the settings that the commands for topics take.
final class TopicOptionsTest {

    private final FakeNode node;

    TopicOptionsTest(@TempDir Path folder) throws IOException {
        node = new FakeNode(folder).add("orders", "a", "b").add("orders:1").add("other");
        node.change("other", log -> log.putSettings("a", "1").putSettings("b", "2"));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void createsATopicWithTheSettingsOfBothNotations() {
        node.rows(0, "topic create new -c a=1 --add-config b=[x,y],c=d=e --topic-config f=2");

        assertThat(node.changes).containsExactly("create new 1 {a=1, b=x,y, c=d=e, f=2}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --retain-bytes 2KiB | other keeps records up to 2 KiB
                    --retain-age 7d     | other keeps records for 7d
                    --retain-age 0      | other keeps all records
                    --set c=3           | other keeps all records;a=1;b=2;c=3
                    --delete a          | other keeps all records;b=2
                    --delete-config b   | other keeps all records;a=1
                    """)
    void printsWhatHoldsAfterAChange(String option, String lines) {
        assertThat(node.rows(0, "topic configure other " + option))
                .containsExactly(lines.split(";"));
    }

    @Test
    void passesOnAQuoteWithoutAWarningOfPicocli() {
        node.rows(0, "topic create new -c a=b\"c");

        assertThat(node.changes).containsExactly("create new 1 {a=b\"c}");
        assertThat(CommandLine.tracer().isWarn()).isFalse(); // it writes to the JVM's own stream
    }

    @Test
    void theHintForANameThatLooksLikeAnOptionWorks() {
        String hint = "topic create -- -v";
        assertThat(node.rows(2, "topic describe -- -v").getFirst()).endsWith(hint);

        node.rows(0, hint);

        assertThat(node.changes).containsExactly("create -v 1 {}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    list                      | orders other
                    list other --topic orders | other orders
                    list --regex or.*         | orders
                    list --if-exists no other | other
                    """)
    void selectsTopicsByNameOrPattern(String command, String topics) {
        assertThat(node.rows(0, "topic " + command).stream().skip(1))
                .map(row -> row.split("\\|")[0])
                .containsExactly(topics.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "create, name at least one topic",
        "create orders, there is a topic 'orders' already",
        "create orders:2, is one partition of the topic 'orders'",
        "describe orders:0, is one partition of the topic 'orders'",
        "create a --add-config b, --add-config needs name=value",
        "create a --retain-bytes 1X, --retain-bytes must be a number of bytes",
        "configure other, say what to change",
        "describe a/b, is not a valid topic name",
        "describe ordres, did you mean 'orders'?",
        "describe --regex or, no topic matches 'or'",
        "describe --regex (, is not a regular expression"
    })
    void explainsAMistake(String command, String reason) {
        assertThat(node.rows(2, "topic " + command).getFirst()).contains(reason);
        assertThat(node.changes).isEmpty();
    }

    @Test
    void namesThePartitionsThatAListOfLogsLeavesOut() {
        node.add("orders:2");
        try (Proglog cluster = node.connect()) {
            ListLogsResponse all = Partitions.list(cluster.logs());

            assertThat(Partitions.leftOutBy(all, List.of("orders", "orders:1", "orders:2")))
                    .isEmpty();
            assertThat(Partitions.leftOutBy(all, List.of("other", "orders:1", "orders:3")))
                    .containsExactly(
                            "'orders:1' is only one of 3 partitions (orders, orders:1 to orders:2);"
                                    + " for the others, name them too, or name no log at all");
            node.failures.put("ListLogs ", Status.PERMISSION_DENIED);
            assertThat(Partitions.list(cluster.logs()).getLogsList()).isEmpty();
        }
    }

    @Test
    void aDiagnosisNamesWhatHasNoLeader() {
        try (Proglog cluster = node.connect()) {
            Function<String, String> diagnosis =
                    log ->
                            new ClusterDiagnosis(cluster.channel(), Optional.of(log))
                                    .find(Deadline.after(Duration.ofMinutes(1)));
            assertThat(diagnosis.apply("orders")).isEmpty();

            node.leads.set(false);
            assertThat(diagnosis.apply("orders")).startsWith("the cluster has no leader");

            node.change("orders:1", log -> log.setLeader(""));
            node.change("other", log -> log.setLeader(""));
            node.add("orders:2");
            assertThat(diagnosis.apply("orders")).isEqualTo("2 of 3 partitions have a leader");
            assertThat(diagnosis.apply("other")).isEqualTo("'other' has no leader");
        }
    }
}
