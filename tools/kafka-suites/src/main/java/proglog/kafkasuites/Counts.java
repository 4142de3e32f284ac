package proglog.kafkasuites;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.kafkasuites.ExpectedFailures.Difference;
import proglog.kafkasuites.ExpectedFailures.Internals;

/// The table at the end of a run, with a row for each suite.
record Counts(ExpectedFailures expected, List<TestMethod> chosen, List<Result> results) {

    private enum Column {
        PASSED,
        MANUAL,
        INTERNALS,
        NOT_RUN,
        UNEXPECTED
    }

    String table() {
        StringBuilder table =
                new StringBuilder(row("suite", Stream.of(Column.values()).map(Counts::title)));
        List<String> suites = chosen.stream().map(TestMethod::suite).distinct().toList();
        suites.forEach(suite -> table.append(row(suite, columns(suite).toList())));
        return table.append(row("all", suites.stream().flatMap(this::columns).toList())).toString();
    }

    private Stream<Column> columns(String suite) {
        return Stream.concat(
                Verdict.resultsOf(suite, chosen, results).stream().map(this::column),
                chosen.stream()
                        .filter(method -> method.suite().equals(suite) && !expected.isRun(method))
                        .map(_ -> Column.NOT_RUN));
    }

    private Column column(Result result) {
        if (new Verdict(expected).of(result).isPresent()) {
            return Column.UNEXPECTED;
        }
        return switch (expected.find(result.test()).map(entry -> entry.reason()).orElse(null)) {
            case Difference _ -> Column.MANUAL;
            case Internals _ -> Column.INTERNALS;
            case null -> result.outcome() == Result.Outcome.PASSED ? Column.PASSED : Column.NOT_RUN;
        };
    }

    private static String title(Column column) {
        return column.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String row(String name, List<Column> tests) {
        return row(name, Stream.of(Column.values()).map(one -> Collections.frequency(tests, one)));
    }

    private static String row(String name, Stream<?> cells) {
        return cells.map(cell -> "%12s".formatted(cell))
                .collect(Collectors.joining("", "%-16s".formatted(name), "\n"));
    }
}
