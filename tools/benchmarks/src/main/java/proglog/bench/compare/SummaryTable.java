package proglog.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.bench.Numbers;
import proglog.bench.compare.others.OtherSystems;

/// The headline figures of a comparison as Markdown, for the README and the manual.
final class SummaryTable {

    private static final List<Column> OTHERS =
            List.of(
                    new Column("kafka-sync", "Kafka, syncing"),
                    new Column("kafka", "Kafka, not syncing"));

    private static final List<Row> ROWS =
            List.of(
                    new Row("defaults-1-write", "writes/s, default settings, 1 partition"),
                    new Row("defaults-12-write", "writes/s, default settings, 12 partitions"),
                    new Row("lz4-12-write", "writes/s, lz4 and large batches, 12 partitions"),
                    new Row("defaults-12-read", "reads/s, default settings, 12 partitions"),
                    new Row("steady-p50", "end-to-end latency at 500 records/s, p50, ms"),
                    new Row("transactions-concurrent", "small transactions/s of 32 producers"));

    private record Column(String system, String title) {}

    private record Row(String comparison, String title) {}

    private final CompareReport report;
    private final List<Column> others;

    private SummaryTable(CompareReport report) {
        this.report = report;
        this.others =
                OTHERS.stream()
                        .filter(column ->
                                report.systems().stream()
                                        .anyMatch(each -> each.name().equals(column.system())))
                        .toList();
    }

    /// Has only the rows and columns that were measured.
    static String markdown(CompareReport report) {
        return new SummaryTable(report).markdown();
    }

    private String markdown() {
        List<String> lines = new ArrayList<>();
        lines.add(line("keyed JSON of 350 bytes", "Proglog", others.stream().map(Column::title)));
        lines.add("|---|" + "---:|".repeat(1 + others.size()));
        for (Row row : ROWS) {
            Stream<String> theirs =
                    others.stream().map(column -> figure(row, column.system()).orElse("–"));
            figure(row, OtherSystems.OURS_KAFKA)
                    .ifPresent(figure -> lines.add(line(row.title(), figure, theirs)));
        }
        return CompareTable.notices(report) + String.join("\n", lines) + "\n";
    }

    private Optional<String> figure(Row row, String system) {
        return report.comparisons().stream()
                .filter(each -> each.name().equals(row.comparison()))
                .flatMap(each -> each.result(system).stream())
                .map(result -> Numbers.show(result.median()))
                .findFirst();
    }

    private static String line(String title, String ours, Stream<String> theirs) {
        return CompareTable.row(title, Stream.concat(Stream.of(ours), theirs));
    }
}
