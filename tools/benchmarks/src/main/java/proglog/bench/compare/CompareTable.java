package proglog.bench.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.bench.Numbers;
import proglog.bench.ResultsTable;
import proglog.bench.compare.others.OtherSystems;

/// A report of a comparison as Markdown.
final class CompareTable {

    private CompareTable() {}

    /// For the manual: the headline figures, with the whole report folded below them.
    static String page(CompareReport report) {
        return SummaryTable.markdown(report)
                + ResultsTable.folded("All figures, and each system's settings", markdown(report));
    }

    static String markdown(CompareReport report) {
        return """
        %s

        %s| system | version | settings | synced when an append is acknowledged | syncs seen for one append | its nodes' warm-up |
        |---|---|---|---|---|---|
        %s
        %s%s%s\
        """
                .formatted(
                        report.machine().origin(report.commit(), report.scale()),
                        notices(report),
                        systems(report),
                        section(
                                "Keyed JSON events",
                                report,
                                OtherSystems.OURS_KAFKA,
                                load ->
                                        EventLoads.measured(load)
                                                && !EventLoads.isOfTransactions(load)),
                        section(
                                "Transactions",
                                report,
                                OtherSystems.OURS_KAFKA,
                                EventLoads::isOfTransactions),
                        section(
                                "Incompressible records",
                                report,
                                ProglogSystem.NAME,
                                load -> !EventLoads.measured(load)));
    }

    /// A paragraph for each reason to doubt the figures.
    static String notices(CompareReport report) {
        return report.notices().stream().map(each -> each + "\n\n").collect(Collectors.joining());
    }

    private static String section(
            String title, CompareReport report, String ours, Predicate<Comparison> belongs) {
        List<Comparison> loads = report.comparisons().stream().filter(belongs).toList();
        List<String> systems =
                report.systems().stream()
                        .map(CompareReport.Entrant::name)
                        .filter(name ->
                                loads.stream().anyMatch(load -> load.result(name).isPresent()))
                        .sorted(Comparator.comparing(name -> !name.equals(ours)))
                        .toList();
        if (systems.isEmpty()) {
            return "";
        }
        return """

        ### %s

        Each figure is the median of the rounds. In brackets is the figure of `%s` divided by that figure.

        %s

        """
                .formatted(title, ours, table(loads, systems, ours));
    }

    // The reports of earlier versions store the median of the rounds' ratios, so this divides anew.
    private static String median(Comparison load, Comparison.Result result, String ours) {
        double theirs = result.median();
        String median =
                theirs < 1 ? String.format(Locale.ROOT, "%.3f", theirs) : Numbers.show(theirs);
        return load.result(ours)
                .filter(_ -> !result.system().equals(ours))
                .map(own -> "%s (%s)".formatted(median, Numbers.show(own.median() / theirs)))
                .orElse(median);
    }

    private static String systems(CompareReport report) {
        String present =
                report.systems().stream()
                        .map(each -> system(each, report.conditions()))
                        .collect(Collectors.joining("\n"));
        String absent =
                report.absent().entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(each ->
                                "\n| `%s` | – | left out: %s | – | – | – |"
                                        .formatted(each.getKey(), each.getValue()))
                        .collect(Collectors.joining());
        return present + absent;
    }

    private static String system(CompareReport.Entrant entrant, Conditions conditions) {
        return "| `%s` | %s | %s | %s | %s | %s |"
                .formatted(
                        entrant.name(),
                        entrant.version(),
                        entrant.settings(),
                        entrant.synced(),
                        entrant.syncsAnAppend() < 0
                                ? "not looked at"
                                : Numbers.show(entrant.syncsAnAppend()),
                        warmUp(entrant.name(), conditions));
    }

    private static String warmUp(String system, Conditions conditions) {
        return conditions.warmUps().stream()
                .filter(each -> each.system().equals(system))
                .map(each ->
                        "%s s, %s"
                                .formatted(
                                        each.seconds(), each.isSteady() ? "steady" : "not steady"))
                .findFirst()
                .orElse("–");
    }

    // A row for each load, and a column for each system.
    private static String table(List<Comparison> loads, List<String> systems, String ours) {
        List<String> rows = new ArrayList<>();
        rows.add(row("load", systems.stream().map(name -> "`" + name + "`")));
        rows.add("|---|" + "---:|".repeat(systems.size()));
        for (Comparison load : loads) {
            rows.add(
                    row(
                            question(load),
                            systems.stream()
                                    .map(name ->
                                            load.result(name)
                                                    .map(each -> median(load, each, ours))
                                                    .orElse("–"))));
        }
        return String.join("\n", rows);
    }

    static String row(String first, Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| " + first + " | ", " |"));
    }

    private static String question(Comparison load) {
        return "%s (%s, %s is better)"
                .formatted(load.question(), load.unit(), load.isLessBetter() ? "less" : "more");
    }
}
