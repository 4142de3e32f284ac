package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.logs.v1.CopyInfo.Role.ROLE_JOINING;
import static proglog.logs.v1.CopyInfo.Role.ROLE_LEAVING;
import static proglog.logs.v1.CopyInfo.Role.ROLE_VOTER;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.cli.terminal.Table;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;

/// A topic whose first partition moves from b to c, while the only node of its second is down.
final class TopicViewTest {

    private static final List<LogInfo> LOGS =
            List.of(
                    LogInfo.newBuilder()
                            .setLeader("a")
                            .setFirst(2)
                            .setNext(5)
                            .setBytes(2048)
                            .putSettings("retention.ms", "1")
                            .addCopies(replica("a", ROLE_VOTER))
                            .addCopies(replica("b", ROLE_LEAVING))
                            .addCopies(replica("c", ROLE_JOINING))
                            .build(),
                    LogInfo.newBuilder()
                            .setMissing(1)
                            .addCopies(replica("d", ROLE_VOTER).setProblem("the node is down"))
                            .build());

    private final TopicView topic = new TopicView("orders", LOGS, _ -> true);

    private static CopyInfo.Builder replica(String node, CopyInfo.Role role) {
        return CopyInfo.newBuilder().setNode(node).setRole(role);
    }

    private static List<String> rows(Table table) {
        StringWriter text = new StringWriter();
        table.print(new PrintWriter(text));
        return text.toString().lines().skip(1).map(row -> row.replaceAll("  +", "|")).toList();
    }

    @Test
    void showsWhatIsKnownOfEachPartition() {
        assertThat(rows(TopicView.partitions(List.of(topic))))
                .containsExactly(
                        "orders|0|a|a, b (leaving), c (joining)|a, b|[2, 5)|2 KiB",
                        "orders|1|none|d (not working)|none|?|?");
    }

    @Test
    void doesNotCountAMoveAsAMissingReplica() {
        assertThat(rows(TopicView.summary(List.of(topic))).getFirst())
                .endsWith("|?|1 without a leader, 1 under-replicated");
        assertThat(new TopicView("orders", LOGS, TopicView.Partition::isUnderReplicated).shown())
                .map(TopicView.Partition::number)
                .containsExactly(1);
    }

    @Test
    void writesNullForWhatIsUnknown() {
        assertThat(topic.json(true))
                .isEqualToIgnoringWhitespace(
                        """
                        {"topic": "orders", "stale": true, "configs": {"retention.ms": "1"},
                         "partitions": [
                          {"partition": 0, "leader": "a", "replicas": ["a", "b", "c"],
                           "inSync": ["a", "b"], "first": 2, "next": 5, "bytes": 2048, "risks": []},
                          {"partition": 1, "leader": null, "replicas": ["d"],
                           "inSync": [], "first": null, "next": null, "bytes": null, "risks": []}]}
                        """);
    }

    @Test
    void sumsUpAHealthyTopic() {
        TopicView healthy =
                new TopicView("orders", List.of(LOGS.getFirst(), LOGS.getFirst()), _ -> true);

        assertThat(rows(TopicView.summary(List.of(healthy))))
                .containsExactly("orders|2|2|4 KiB|healthy");
        assertThat(rows(healthy.facts()))
                .containsExactly(
                        "partitions|2",
                        "size|4 KiB",
                        "state|healthy",
                        "keeps|all records",
                        "config|retention.ms=1");
    }

    @Test
    void explainsEachRiskOnce() {
        LogInfo.Builder crowded = LOGS.getFirst().toBuilder().addRisks("too few zones");
        LogInfo first = crowded.setName("o").build();
        LogInfo second = crowded.setName("o:1").setMissing(1).addRisks("b is down").build();
        TopicView view = new TopicView("o", List.of(first, second), _ -> true);

        assertThat(rows(view.facts()))
                .containsSequence(
                        "state|1 under-replicated, 1 at risk",
                        "at risk|o, o:1: too few zones",
                        "at risk|o:1: b is down");
        assertThat(view.json(false)).contains("\"risks\":[\"too few zones\"]");
    }

    @Test
    void aWorkingReplicaKnowsTheOffsetsWithoutALeader() {
        LogInfo leaderless = LOGS.getFirst().toBuilder().setLeader("").build();
        TopicView view = new TopicView("o", List.of(leaderless), _ -> true);

        assertThat(rows(TopicView.summary(List.of(view))))
                .containsExactly("o|1|2|2 KiB|1 without a leader");
    }
}
