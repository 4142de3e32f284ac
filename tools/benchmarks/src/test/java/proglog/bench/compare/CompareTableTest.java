package proglog.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import proglog.bench.MachineInfo;
import proglog.bench.Scale;

class CompareTableTest {

    private static final CompareReport REPORT =
            CompareReport.of(
                    false,
                    Scale.full(),
                    "c0ffee",
                    new MachineInfo(4, 2048, 0.25, "a JVM", "an OS", "a file system"),
                    new Conditions(
                            2,
                            35,
                            List.of(
                                    new WarmUp.Outcome("ours", 70, true, List.of(1.0, 1.0, 1.0)),
                                    new WarmUp.Outcome("kafka", 125, false, List.of(1.0, 2.0)))),
                    List.of(
                            new CompareReport.Entrant("ours", "1", "TLS", true, "it, by all", 6),
                            new CompareReport.Entrant("kafka", "4", "", false, "nothing", -1)),
                    Map.of("other", "no jars"),
                    List.of(
                            new Comparison(
                                    "latency-p50",
                                    "one by one: p50",
                                    "µs",
                                    true,
                                    List.of(
                                            new Comparison.Result("ours", 900, 800, 950, 1, 1, 1),
                                            new Comparison.Result(
                                                    "kafka", 1800, 1500, 2100, 0.6, 0.4, 0.6)))));

    @Test
    void listsTheSystemsAndTheirDurability() {
        assertThat(CompareTable.markdown(REPORT))
                .contains("| `ours` | 1 | TLS | it, by all | 6 | 70 s, steady |\n")
                .contains("| `kafka` | 4 |  | nothing | not looked at | 125 s, not steady |\n")
                .contains("| `other` | – | left out: no jars | – | – | – |\n");
    }

    @Test
    void hasARowForEachLoadAndAColumnForEachSystem() {
        assertThat(CompareTable.markdown(REPORT))
                .contains("| load | `ours` | `kafka` |\n|---|---:|---:|\n")
                .contains("| one by one: p50 (µs, less is better) | 900 | 1,800 (0.50) |\n")
                .containsOnlyOnce("one by one")
                .doesNotContain("2,100");
        assertThat(REPORT.toJson()).contains("\"max\" : 2100.0");
    }

    @Test
    void bothTablesSayWhyTheirFiguresAreInDoubt() {
        assertThat(List.of(CompareTable.markdown(REPORT), SummaryTable.markdown(REPORT)))
                .allSatisfy(table ->
                        assertThat(table)
                                .contains(
                                        "busy: other programs used up to 35 % of its CPU"
                                                + " time.")
                                .contains(
                                        "\n"
                                                + "Kafka was still warming up, so its"
                                                + " throughput may be"));
    }

    @Test
    void theSummaryHasWhatWasMeasured() {
        var latency =
                Comparison.of(
                        new ComparedLoad.Question("steady-p50", "", "ms", true),
                        Map.of("ours-kafka", List.of(900.0), "kafka", List.of(1200.0)));
        var writes =
                Comparison.of(
                        new ComparedLoad.Question("defaults-1-write", "", "", false),
                        Map.of("ours-kafka", List.of(7.0)));
        CompareReport report =
                CompareReport.of(
                        false,
                        Scale.quick(),
                        "c0ffee",
                        REPORT.machine(),
                        Conditions.UNKNOWN,
                        List.of(new CompareReport.Entrant("kafka", "4", "", false, "", -1)),
                        Map.of(),
                        List.of(latency, writes));

        assertThat(SummaryTable.markdown(report))
                .isEqualTo(
                        """
                        | keyed JSON of 350 bytes | Proglog | Kafka, not syncing |
                        |---|---:|---:|
                        | writes/s, default settings, 1 partition | 7 | – |
                        | end-to-end latency at 500 records/s, p50, ms | 900 | 1,200 |
                        """);
    }

    @Test
    void eventsHaveATableOfTheSystemsThatTookThem() {
        var ours = new CompareReport.Entrant("ours-kafka", "1", "", true, "", -1);
        var disk =
                new Comparison(
                        "zstd-1-disk",
                        "disk",
                        "bytes",
                        true,
                        List.of(
                                Comparison.Result.of("kafka", List.of(40.0), List.of(42.0)),
                                Comparison.Result.of("ours-kafka", List.of(42.0), List.of(42.0))));
        CompareReport report =
                CompareReport.of(
                        false,
                        Scale.quick(),
                        "c0ffee",
                        REPORT.machine(),
                        Conditions.UNKNOWN,
                        List.of(REPORT.systems().getFirst(), REPORT.systems().getLast(), ours),
                        Map.of(),
                        List.of(REPORT.comparisons().getFirst(), disk));

        assertThat(CompareTable.markdown(report))
                .containsSubsequence(
                        "### Keyed JSON events",
                        "| load | `ours-kafka` | `kafka` |\n",
                        "| disk (bytes, less is better) | 42 | 40 (1.05) |\n",
                        "### Incompressible records",
                        "| load | `ours` | `kafka` |\n");
    }

    @Test
    void aReportIsTheSameAfterItWasWritten() {
        assertThat(CompareReport.parse(REPORT.toJson())).isEqualTo(REPORT);
    }

    @Test
    void refusesAReportOfSomethingElse() throws Exception {
        String other = REPORT.toJson().replace("\"compare\"", "\"storage\"");

        assertThatThrownBy(() -> CompareReport.parse(other))
                .hasMessage("the report is version 1 of storage, this is version 1 of compare");
    }

    @Test
    void thePublishedTableIsThatOfThePublishedReport() throws Exception {
        CompareReport published =
                CompareReport.parse(Files.readString(Path.of("results-compare.json")));

        assertThat(Files.readString(Path.of("../../docs/explanations/performance.md")))
                .contains(CompareTable.page(published));
        assertThat(Files.readString(Path.of("../../README.md")))
                .contains(SummaryTable.markdown(published));
    }
}
