package proglog.torture;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Formats a report as Markdown.
final class MarkdownReport {

    private MarkdownReport() {}

    static String of(TortureReport report) {
        List<String> lines = new ArrayList<>();
        lines.add("# Torture: " + report.verdict());
        lines.add("");
        lines.add(
                "%s faults in %s s on %s nodes (engine %s, seed %s), %s, %s."
                        .formatted(
                                report.faults().values().stream()
                                        .mapToInt(TortureReport.Kind::count)
                                        .sum(),
                                report.seconds(),
                                report.nodes(),
                                report.engine(),
                                report.seed(),
                                report.machine(),
                                report.began()));
        lines.add(
                String.format(
                        Locale.ROOT,
                        "%,d records acknowledged in %s terms; the longest time without an"
                                + " acknowledged append was %,d ms.",
                        report.records(),
                        report.terms(),
                        report.longestGapMillis()));
        faults(report, lines);
        recoveries(report.recoveries(), lines);
        lines.addAll(List.of("", "| operations | |", "|---|---:|"));
        report.operations()
                .forEach((name, count) ->
                        lines.add(String.format(Locale.ROOT, "| %s | %,d |", name, count)));
        list("Left out", report.leftOut(), lines);
        list(
                "Violated guarantees",
                report.violations().stream()
                        .map(broken -> "%s: %s".formatted(broken.promise(), broken.evidence()))
                        .toList(),
                lines);
        return String.join("\n", lines) + "\n";
    }

    private static void faults(TortureReport report, List<String> lines) {
        lines.add("");
        lines.add(
                "| fault | count | longest time without an append, ms | from its end until all is"
                        + " well, ms |");
        lines.add("|---|---:|---:|---:|");
        report.faults()
                .forEach((name, kind) ->
                        lines.add(
                                String.format(
                                        Locale.ROOT,
                                        "| %s | %s | %,d | %,d |",
                                        name,
                                        kind.count(),
                                        kind.longestGapMillis(),
                                        kind.longestHealingMillis())));
    }

    private static void recoveries(List<RecoveryTimes> all, List<String> lines) {
        if (all.isEmpty()) {
            return;
        }
        lines.add("");
        lines.add("| recovery from | all partitions take appends, ms | all nodes are ready, ms |");
        lines.add("|---|---:|---:|");
        all.forEach(one -> lines.add(row(one)));
        long appends = all.stream().mapToLong(RecoveryTimes::appendsMillis).max().orElseThrow();
        long ready = all.stream().mapToLong(RecoveryTimes::readyMillis).max().orElseThrow();
        lines.add(row(new RecoveryTimes("longest", appends, ready)));
    }

    private static String row(RecoveryTimes times) {
        return String.format(
                Locale.ROOT,
                "| %s | %,d | %,d |",
                times.after(),
                times.appendsMillis(),
                times.readyMillis());
    }

    private static void list(String title, List<String> items, List<String> lines) {
        if (!items.isEmpty()) {
            lines.addAll(List.of("", "## " + title, ""));
            items.forEach(item -> lines.add("- " + item));
        }
    }
}
