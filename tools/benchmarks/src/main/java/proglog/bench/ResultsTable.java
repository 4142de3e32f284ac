package proglog.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/// Writes a report as a Markdown table into a file.
public final class ResultsTable {

    private static final String END = "<!-- end -->\n";

    private ResultsTable() {}

    /// Replaces the table between the two markers in `file` with that of `report`.
    static void write(BenchReport report, Path file) throws IOException {
        Files.writeString(file, replace(Files.readString(file), report));
    }

    public static String replace(String text, BenchReport report) throws IOException {
        return replace(text, report.benchmark(), markdown(report));
    }

    /// Replaces the table of this benchmark in `text`. A text that has only the tables of other
    /// benchmarks gets this table at its end.
    public static String replace(String text, String benchmark, String table) throws IOException {
        String mark = "<!-- begin: written by ./proglog bench %s -->\n".formatted(benchmark);
        int begin = text.indexOf(mark);
        if (begin < 0 && text.contains(END)) {
            return replace(text + "\n" + mark + END, benchmark, table);
        }
        int end = text.indexOf(END, begin);
        if (begin < 0 || end < 0) {
            throw new IOException("no place for the table: expected the lines " + mark + END);
        }
        return text.substring(0, begin + mark.length()) + "\n" + table + "\n" + text.substring(end);
    }

    /// Markdown that shows only `title` until a reader opens it.
    public static String folded(String title, String markdown) {
        return "\n<details><summary>%s</summary>\n\n%s\n\n</details>\n"
                .formatted(title, markdown.strip());
    }

    static String markdown(BenchReport report) {
        return """
        %s

        | figure | what was asked | median | smallest – largest |
        |---|---|---|---|
        %s
        """
                .formatted(
                        report.machine().origin(report.commit(), report.scale()),
                        report.figures().stream()
                                .map(ResultsTable::row)
                                .collect(Collectors.joining("\n")));
    }

    private static String row(Figure figure) {
        return "| `%s` | %s | **%s** %s | %s – %s |"
                .formatted(
                        figure.name(),
                        figure.question(),
                        Numbers.show(figure.value()),
                        figure.unit(),
                        Numbers.show(figure.min()),
                        Numbers.show(figure.max()));
    }
}
