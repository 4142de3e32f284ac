package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.OutcomeUnknownException;
import proglog.cli.FakeNode;
import proglog.cli.Rows;
import proglog.loadbalance.Proglog;

/// What `log recover` tells about the consumers of a log.
final class RecoveryReportTest {

    private final FakeNode node;

    RecoveryReportTest(@TempDir Path folder) throws IOException {
        node = new FakeNode(folder).add("t").add("kafka:groups");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private List<String> report(String log) {
        try (Proglog cluster = node.connect()) {
            return Rows.of(out -> new RecoveryReport(cluster, log, out).print());
        }
    }

    @Test
    void saysWhereEachConsumerResumes() {
        node.change("t", log -> log.setRecoveredEnd(5));
        assertThat(report("t")).singleElement().asString().startsWith("records from offset 5 on");

        node.positions("t").putAll(Map.of("group:a", 4L, "group:b", 5L, "plain", 2L));
        assertThat(report("t"))
                .endsWith(
                        "group:a|4|resumes at its committed offset",
                        "group:b|5|resumes with the first new record",
                        "plain|2|resumes at its last surviving position; restart the consumer if it"
                                + " has read lost records");

        node.failures.put("ListPositions t", Status.PERMISSION_DENIED);
        assertThat(report("t").getLast()).startsWith("the consumers cannot be listed");
    }

    @Test
    void saysHowToCheckTheGroupsAfterTheirOwnPartition() {
        node.change("kafka:groups", log -> log.setRecoveredEnd(5));

        assertThat(report("kafka:groups"))
                .singleElement()
                .asString()
                .startsWith("each group resumes at");
    }

    @Test
    void aFailureDoesNotSayThatNothingHasChanged() {
        node.failures.put("DescribeLog t", Status.PERMISSION_DENIED);

        assertThatThrownBy(() -> report("t"))
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessageStartingWith("the recovery of 't' goes on, but as scripted");
    }
}
