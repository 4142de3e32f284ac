package proglog.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Bytes;
import proglog.cli.Rows;
import proglog.cli.node.LocalNode;
import proglog.http.HttpLimits;
import proglog.http.HttpServer;
import proglog.http.Response;

final class NodeMetricsTest {

    @Test
    void parsesMetrics() {
        NodeMetrics metrics =
                NodeMetrics.parse(
                        """
                        # HELP proglog_raft_term The latest term heard of
                        # TYPE proglog_raft_term gauge
                        proglog_raft_term{otel_scope_name="dev.proglog"} 3.0
                        proglog_raft_leading{otel_scope_name="dev.proglog"} 1.0
                        proglog_raft_lag{otel_scope_name="dev.proglog",proglog_node="node-1"} 12.0
                        proglog_raft_lag{otel_scope_name="dev.proglog",proglog_node="node-2"} 0.0
                        proglog_log_offset_first 0.0
                        proglog_log_offset_next 1.2345678E7
                        """);

        assertThat(metrics.leads()).isTrue();
        assertThat(metrics.hasFailed()).isFalse();
        assertThat(metrics.text("proglog_raft_term")).isEqualTo("3");
        assertThat(metrics.offsets()).isEqualTo("[0, 12345678)");
        assertThat(metrics.lag()).isEqualTo(Map.of("node-1", 12L, "node-2", 0L));
    }

    @Test
    void printsADashForMissingMetrics() {
        assertThat(NodeMetrics.parse("").text("proglog_raft_term")).isEqualTo("-");
    }

    @Test
    void recognisesAFailedFollower() {
        NodeMetrics metrics =
                NodeMetrics.parse(
                        """
                        proglog_raft_leading{otel_scope_name="dev.proglog"} 0.0
                        proglog_raft_failed{otel_scope_name="dev.proglog"} 1.0
                        """);

        assertThat(metrics.hasFailed()).isTrue();
        assertThat(metrics.leads()).isFalse();
    }

    @Test
    void showsAPartitionWithoutALeader() {
        NodeMetrics metrics =
                NodeMetrics.parse(
                        """
                        proglog_logs_has_leader{proglog_log="lost"} 0.0
                        proglog_logs_has_leader{proglog_log="orders"} 1.0
                        proglog_logs_leading{proglog_log="orders"} 1.0
                        """);
        PartitionStatus status = new PartitionStatus(Map.of("node-0", metrics));
        StringWriter printed = new StringWriter();

        status.table().print(new PrintWriter(printed));

        assertThat(printed.toString())
                .containsPattern("lost +none")
                .containsPattern("orders +node-0");
        assertThat(status.allHaveLeaders()).isFalse();
    }

    @Test
    void showsAPartitionAsItsLeaderReportsIt() {
        NodeMetrics metrics =
                NodeMetrics.parse(
                        """
                        proglog_logs_has_leader{proglog_log="orders"} 1.0
                        proglog_logs_leading{proglog_log="orders"} 1.0
                        proglog_logs_term{proglog_log="orders"} 3.0
                        proglog_logs_offset_first{proglog_log="orders"} 4.0
                        proglog_logs_offset_next{proglog_log="orders"} 9.0
                        proglog_logs_read_records_total{proglog_log="deleted"} 1.0
                        """);
        PartitionStatus status = new PartitionStatus(Map.of("node-0", metrics));

        assertThat(Rows.of(status.table()::print))
                .hasSize(2)
                .endsWith("orders|node-0|3|[4, 9)|-|-");
        assertThat(status.allHaveLeaders()).isTrue();
    }

    @Test
    void countsTheIdlePartitionsOfANodeWithMany() {
        NodeMetrics metrics =
                NodeMetrics.parse(
                        """
                        proglog_logs_leading{proglog_log="(idle)"} 1500.0
                        proglog_logs_has_leader{proglog_log="read-here"} 1.0
                        proglog_logs_leading{proglog_log="read-here"} 0.0
                        proglog_logs_has_leader{proglog_log="lost"} 0.0
                        """);
        PartitionStatus status = new PartitionStatus(Map.of("node-0", metrics));

        assertThat(status.logs()).containsExactly("lost");
        assertThat(status.idle()).isEqualTo(1500);
    }

    @Test
    void showsTheWorstOfManyPartitionsInTheirOrder() {
        StringBuilder text = new StringBuilder();
        for (int partition = 1; partition <= 200; partition++) {
            text.append(
                    """
                    proglog_logs_has_leader{proglog_log="t:%1$s"} %2$s.0
                    proglog_logs_leading{proglog_log="t:%1$s"} %2$s.0
                    proglog_logs_copies_missing{proglog_log="t:%1$s"} %3$s.0
                    """
                            .formatted(
                                    partition, partition == 150 ? 0 : 1, partition == 99 ? 1 : 0));
        }
        var status = new PartitionStatus(Map.of("node-0", NodeMetrics.parse(text.toString())));

        assertThat(Rows.of(status.table()::print))
                .map(row -> row.substring(0, row.indexOf('|')))
                .startsWith("log", "t:1", "t:2")
                .endsWith("t:48", "t:99", "t:150");
        assertThat(status.omitted()).isEqualTo(150);
    }

    @Test
    void aDevNodeServesKafkaWithoutCertificates() {
        String kafka = "proglog_kafka_connections 0.0\n";

        assertThat(NodeMetrics.parse(kafka).isDev()).isTrue();
        assertThat(NodeMetrics.parse(kafka + "proglog_files_newest 1.0").isDev()).isFalse();
        assertThat(NodeMetrics.parse("").isDev()).isFalse();
    }

    @Test
    void readsTheAdminPortOfANode() throws IOException {
        var here = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
        Response page = new Response(200, Map.of(), Bytes.utf8("proglog_raft_leading 1.0\n"));
        try (HttpServer admin = HttpServer.start(here, HttpLimits.standard(), _ -> page)) {
            LocalNode node = new LocalNode(Path.of("cluster"), 0, admin.address().getPort() - 3);

            Background.until(() -> NodeMetrics.of(node).filter(NodeMetrics::leads).isPresent());
        }
    }
}
