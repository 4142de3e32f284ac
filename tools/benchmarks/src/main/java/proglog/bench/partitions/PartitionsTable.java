package proglog.bench.partitions;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;
import proglog.bench.Numbers;
import proglog.bench.ResultsTable;

/// Formats a report as Markdown, and holds Proglog's figures against the aims. Immutable.
record PartitionsTable(PartitionsReport report) {

    private static final String ABSENT = "–";
    private static final double A_FIFTH_MORE = 1.2;
    private static final double A_FIFTH_LESS = 0.8;
    private static final double DISK_KIB = 100;
    private static final Set<Metric> HEADLINES =
            Set.of(
                    Metric.WRITES_MANY,
                    Metric.CREATE_ALL,
                    Metric.FAILOVER,
                    Metric.CRASH,
                    Metric.MEMORY);

    /// The whole report, with the aims and the notes on how the run went.
    String toMarkdown() {
        return origin() + table(_ -> true, true) + remarks(true);
    }

    /// For the manual: the figures that users choose by, the failures, and the rest folded.
    String figures() {
        return table(HEADLINES::contains, false)
                + remarks(false)
                + ResultsTable.folded(
                        "The other figures",
                        origin() + table(metric -> !HEADLINES.contains(metric), false));
    }

    private String origin() {
        return report.machine().origin(report.commit(), report.scale()) + "\n\n";
    }

    private String table(Predicate<Metric> isShown, boolean hasAims) {
        List<String> lines = new ArrayList<>();
        lines.add(
                String.format(
                        Locale.ROOT,
                        "| %,d partitions, %,d of them busy | Proglog | %s | ratio |%s",
                        report.partitions(),
                        report.busy(),
                        report.kafka().map(SystemResult::name).orElse("Kafka"),
                        hasAims ? " aim |" : ""));
        lines.add("|---|---:|---:|---:|" + (hasAims ? "---|" : ""));
        for (Metric metric : Metric.values()) {
            if (isShown.test(metric) && (metric != Metric.KCAT || ours(metric).isPresent())) {
                lines.add(row(metric) + (hasAims ? " " + aim(metric) + " |" : ""));
            }
        }
        return String.join("\n", lines) + "\n";
    }

    private String remarks(boolean hasNotes) {
        List<String> lines = new ArrayList<>();
        for (SystemResult system : report.systems().toList()) {
            system.notes().stream()
                    .filter(_ -> hasNotes)
                    .forEach(note -> lines.add("- %s: %s.".formatted(system.name(), note)));
            system.failures()
                    .forEach(why -> lines.add("- %s FAILED: %s".formatted(system.name(), why)));
        }
        return lines.isEmpty() ? "" : "\n" + String.join("\n", lines) + "\n";
    }

    private String row(Metric metric) {
        return "| %s | %s | %s | %s |"
                .formatted(
                        metric.words(),
                        show(ours(metric)),
                        show(kafkas(metric)),
                        show(overKafka(metric)));
    }

    private String aim(Metric metric) {
        return switch (metric) {
            case IDLE_CPU_MANY -> atMostAbove(2, metric, Metric.IDLE_CPU_FEW);
            case WRITES_FEW ->
                    verdict(
                            "at least 0.8 times Kafka's",
                            overKafka(metric),
                            ratio -> ratio >= A_FIFTH_LESS);
            case WRITES_MANY ->
                    verdict(
                            "at least 0.8 times the row above",
                            ratio(ours(metric), ours(Metric.WRITES_FEW)),
                            ratio -> ratio >= A_FIFTH_LESS);
            case P50_MANY -> atMostAbove(A_FIFTH_MORE, metric, Metric.P50_FEW);
            case P99_MANY -> atMostAbove(A_FIFTH_MORE, metric, Metric.P99_FEW);
            case CREATE_MANY ->
                    atMostAbove(A_FIFTH_MORE, metric, Metric.CREATE_FEW)
                            + "; "
                            + atMostTwiceKafkas(metric);
            case DISK -> verdict("at most 100", ours(metric), kib -> kib <= DISK_KIB);
            case CREATE_ALL, FAILOVER, RESTART, CRASH, MEMORY ->
                    verdict("at most Kafka's", overKafka(metric), ratio -> ratio <= 1);
            case CONSUME ->
                    verdict(
                            "at most twice kcat's",
                            ratio(ours(metric), ours(Metric.KCAT)),
                            ratio -> ratio <= 2);
            case CREATE_BATCH -> atMostTwiceKafkas(metric);
            default -> "";
        };
    }

    private String atMostAbove(double factor, Metric metric, Metric above) {
        return verdict(
                String.format(Locale.ROOT, "at most %.1f times the row above", factor),
                ratio(ours(metric), ours(above)),
                ratio -> ratio <= factor);
    }

    private String atMostTwiceKafkas(Metric metric) {
        return verdict("at most twice Kafka's", overKafka(metric), ratio -> ratio <= 2);
    }

    private static String verdict(String aim, Optional<Double> value, DoublePredicate isMet) {
        return aim
                + ": "
                + value.map(own ->
                                "%s (%s)"
                                        .formatted(
                                                isMet.test(own) ? "met" : "MISSED",
                                                Numbers.show(own)))
                        .orElse("not measured");
    }

    private Optional<Double> overKafka(Metric metric) {
        return ratio(ours(metric), kafkas(metric));
    }

    private Optional<Double> ours(Metric metric) {
        return report.proglog().map(system -> system.figures().get(metric));
    }

    private Optional<Double> kafkas(Metric metric) {
        return report.kafka().map(system -> system.figures().get(metric));
    }

    private static Optional<Double> ratio(Optional<Double> value, Optional<Double> baseline) {
        return value.flatMap(own -> baseline.filter(base -> base > 0).map(base -> own / base));
    }

    private static String show(Optional<Double> value) {
        return value.map(Numbers::show).orElse(ABSENT);
    }
}
