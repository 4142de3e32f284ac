package proglog.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.bench.Numbers;

/// A report of a comparison as Markdown.
final class CompareTable {

    private CompareTable() {}

    static String markdown(CompareReport report) {
        return """
        %s

        | system | version | settings | synced when an append is acknowledged | syncs seen for one append |
        |---|---|---|---|---|
        %s

        The medians of the rounds:

        %s

        The smallest and the largest of the rounds:

        %s
        """
                .formatted(
                        report.machine().origin(report.commit(), report.scale()),
                        systems(report),
                        table(report, each -> Numbers.show(each.median())),
                        table(
                                report,
                                each ->
                                        Numbers.show(each.min())
                                                + " – "
                                                + Numbers.show(each.max())));
    }

    private static String systems(CompareReport report) {
        String present =
                report.systems().stream()
                        .map(CompareTable::system)
                        .collect(Collectors.joining("\n"));
        String absent =
                report.absent().entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(each ->
                                "\n| `%s` | – | left out: %s | – | – |"
                                        .formatted(each.getKey(), each.getValue()))
                        .collect(Collectors.joining());
        return present + absent;
    }

    private static String system(CompareReport.Entrant entrant) {
        return "| `%s` | %s | %s | %s | %s |"
                .formatted(
                        entrant.name(),
                        entrant.version(),
                        entrant.settings(),
                        entrant.synced(),
                        entrant.syncsAnAppend() < 0
                                ? "not looked at"
                                : Numbers.show(entrant.syncsAnAppend()));
    }

    // A row for each load, and a column for each system.
    private static String table(CompareReport report, Function<Comparison.Result, String> cell) {
        List<String> systems = report.systems().stream().map(CompareReport.Entrant::name).toList();
        List<String> rows = new ArrayList<>();
        rows.add(row("load", systems.stream().map(name -> "`" + name + "`")));
        rows.add("|---|" + "---:|".repeat(systems.size()));
        for (Comparison load : report.comparisons()) {
            rows.add(
                    row(
                            question(load),
                            systems.stream()
                                    .map(name -> result(load, name).map(cell).orElse("–"))));
        }
        return String.join("\n", rows);
    }

    private static String row(String first, Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| " + first + " | ", " |"));
    }

    private static Optional<Comparison.Result> result(Comparison load, String system) {
        return load.results().stream().filter(each -> each.system().equals(system)).findFirst();
    }

    private static String question(Comparison load) {
        return "%s (%s, %s is better)"
                .formatted(load.question(), load.unit(), load.isLessBetter() ? "less" : "more");
    }
}
