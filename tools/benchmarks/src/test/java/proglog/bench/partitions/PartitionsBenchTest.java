package proglog.bench.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import proglog.bench.MachineInfo;

/// The options, the arithmetic and the table of `proglog bench partitions`.
final class PartitionsBenchTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --partitions 0  | --partitions is 0, must be from 1 to
                    --partitions 10 | --busy is 50, must be from 1 to --partitions, which is 10
                    --window 0      | --window is 0, must be 1 or more
                    --warm-up -1    | --warm-up is -1, must be 0 or more
                    --from results-compare.json | is not a report of this benchmark
                    --results pom.xml | no place for the table
                    --only other    | --only is other, must be proglog or kafka
                    """)
    void rejectsInvalidOptions(String options, String reason) {
        StringWriter errors = new StringWriter();
        CommandLine command = PartitionsBench.commandLine().setErr(new PrintWriter(errors, true));

        assertThat(command.execute(options.split(" "))).isEqualTo(2);
        assertThat(errors.toString()).contains(reason);
    }

    @ParameterizedTest
    @CsvSource({"2000,50,1000,50", "125,12,62,4", "600,600,0,0", "1,1,0,0", "20000,50,5000,50"})
    void dividesAllPartitionsAmongTheTopics(int partitions, int busy, int wide, int together) {
        Plan plan = new Plan(partitions, busy, Duration.ofSeconds(1), Duration.ZERO, true);

        assertThat(plan.topics().values().stream().reduce(0, Integer::sum)).isEqualTo(partitions);
        assertThat(plan.topics()).containsEntry(Plan.BUSY_TOPIC, busy).doesNotContainValue(0);
        assertThat(plan.wide()).isEqualTo(wide);
        assertThat(plan.batchTopics()).hasSize(together);
    }

    @Test
    void writesTheTableOfAKeptReportIntoTheManual(@TempDir Path directory) throws IOException {
        var ours =
                new SystemResult(
                        "Proglog",
                        Map.of(Metric.KCAT, 2.0, Metric.CONSUME, 6.0),
                        List.of(),
                        List.of());
        var machine = new MachineInfo(2, 1024, 0, "a JVM", "Linux", "ext4");
        Path json = directory.resolve("report.json");
        new PartitionsReport("abc", "full", machine, 2_000, 50, Optional.of(ours), Optional.empty())
                .write(json);
        Path page =
                Files.copy(
                        Path.of("../../docs/explanations/performance.md"),
                        directory.resolve("limits.md"));
        CommandLine command =
                PartitionsBench.commandLine().setOut(new PrintWriter(new StringWriter()));

        assertThat(command.execute("--from=" + json, "--results=" + page)).isZero();
        assertThat(Files.readString(page))
                .contains("Commit `abc`", "| kcat reading the widest topic, s | 2 | – | – |\n")
                .doesNotContain("MISSED", "| aim |")
                .containsOnlyOnce("| open files of a node |")
                .containsOnlyOnce("| writes/s beside the idle partitions |")
                .containsSubsequence(
                        "| writes/s beside the idle partitions |",
                        "<details><summary>The other figures",
                        "| open files of a node |",
                        "</details>");
    }

    @Test
    void leavesTheCompilerOutOfTheCpuTime() {
        var start = new CpuReading(0, 3, 1_000, Map.of("old", 400L));
        var end = new CpuReading(10_000_000_000L, 3, 1_200, Map.of("old", 500L, "new", 40L));

        assertThat(end.percentSince(start)).isEqualTo(2);
        assertThat(end.compilerPercentSince(start)).isEqualTo(70);
        assertThat(CpuReading.ticks("7 (a (b) c) S 1 7 7 0 -1 0 9 0 0 0 30 12 5 5 20"))
                .isEqualTo(42);
    }

    @Test
    void saysOfEachAimWhetherItIsMetMissedOrNotMeasured() {
        var ours =
                new SystemResult(
                        "Proglog",
                        Map.of(
                                Metric.IDLE_CPU_FEW, 2.0,
                                Metric.IDLE_CPU_MANY, 4.0,
                                Metric.WRITES_FEW, 100.0,
                                Metric.WRITES_MANY, 79.0,
                                Metric.FAILOVER, 11.0),
                        List.of(),
                        List.of("restarting node 1: waited 170 s in vain"));
        var kafka =
                new SystemResult(
                        "Kafka 4",
                        Map.of(Metric.FAILOVER, 10.0, Metric.RESTART, 9.0),
                        List.of(),
                        List.of());
        var machine = new MachineInfo(2, 1024, 0, "a JVM", "Linux", "ext4");
        var report =
                new PartitionsReport(
                        "abc", "full", machine, 2_000, 50, Optional.of(ours), Optional.of(kafka));

        assertThat(new PartitionsTable(report).toMarkdown())
                .contains("| 2,000 partitions, 50 of them busy | Proglog | Kafka 4 |")
                .contains("| 4 | – | – | at most 2.0 times the row above: met (2) |")
                .contains("| at least 0.8 times the row above: MISSED (0.79) |")
                .contains("| 11 | 10 | 1.10 | at most Kafka's: MISSED (1.10) |")
                .contains("| – | 9 | – | at most Kafka's: not measured |")
                .doesNotContain(Metric.KCAT.words())
                .endsWith("- Proglog FAILED: restarting node 1: waited 170 s in vain\n");
    }
}
