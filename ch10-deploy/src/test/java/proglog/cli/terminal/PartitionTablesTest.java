package proglog.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.cli.Rows;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;

final class PartitionTablesTest {

    @Test
    void warnsIfMostReplicasMayNotKnowOfADeletion() {
        LogInfo.Builder log = LogInfo.newBuilder().setName("orders");
        log.addCopiesBuilder().setNode("a");
        log.addCopiesBuilder().setNode("b");
        log.addCopiesBuilder().setNode("c").setProblem("the node is down");
        assertThat(PartitionTables.survivors(log.build())).isEmpty();

        log.getCopiesBuilder(1).setProblem("the node is down");

        assertThat(PartitionTables.survivors(log.build()).orElseThrow())
                .startsWith(
                        "b and c did not respond, and have a majority of the replicas of 'orders'");
    }

    private static LogInfo.Builder orders() {
        LogInfo.Builder log =
                LogInfo.newBuilder()
                        .setName("orders")
                        .setId(255)
                        .setLeader("a")
                        .setFirst(2)
                        .setNext(5)
                        .setBytes(1536);
        log.addCopiesBuilder().setNode("a").setRole(CopyInfo.Role.ROLE_VOTER).setNext(5);
        log.addCopiesBuilder()
                .setNode("b")
                .setRole(CopyInfo.Role.ROLE_VOTER)
                .setProblem("it is catching up");
        return log;
    }

    @Test
    void halfOfTheReplicasAreNoMajority() {
        LogInfo.Builder log = orders();
        log.getCopiesBuilder(1).setProblem("the node is down");

        assertThat(PartitionTables.survivors(log.build())).isEmpty();
    }

    @Test
    void listsALogInOneRow() {
        List<LogInfo> logs = List.of(orders().build(), orders().setLeader("").build());

        assertThat(Rows.of(PartitionTables.list(logs)::print))
                .endsWith(
                        "orders|[2, 5)|1.5 KiB|a|a, b (catching up)",
                        "orders|[2, 5)|1.5 KiB|none|a, b (catching up)");
    }

    @Test
    void describesALogAndItsReplicas() {
        LogInfo log = orders().putSettings("b", "2").putSettings("a", "1").build();

        assertThat(Rows.of(out -> PartitionTables.print(log, out)))
                .containsExactly(
                        "log|orders",
                        "offsets|[2, 5)",
                        "size|1.5 KiB",
                        "keeps|all records",
                        "files|logs/00000000000000ff",
                        "config|a=1",
                        "config|b=2",
                        "",
                        "node|role|next|problem",
                        "a|leader|5",
                        "b|follower|-|it is catching up");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    delete         | 1024 | 5400000  | records up to 1 KiB, and for 1h30m
                    compact        | 1023 | 0        | the latest record of each key
                    ''             | 1023 | 0        | all records
                    compact,delete | 0    | 0        | the latest record of each key
                    compact,delete | 1023 | 86400000 | the latest record of each key, up to 1023 B, and for 1d
                    """)
    void saysWhatALogKeeps(String policy, long bytes, long millis, String kept) {
        LogInfo.Builder log = orders().putSettings("cleanup.policy", policy);
        log.getRetentionBuilder().setBytes(bytes).setAgeMillis(millis);

        assertThat(PartitionTables.kept(log.build())).isEqualTo(kept);
    }

    @Test
    void onlyAnEmptyLogIsDeletedWithoutALoss() {
        assertThat(PartitionTables.loss(orders().build())).contains("has the records [2, 5)");
        assertThat(PartitionTables.loss(orders().setFirst(5).build())).isEmpty();
    }
}
