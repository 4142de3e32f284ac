package proglog.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// `.ci/paths.txt`, which says which steps of `.ci/full` cover a file, and describes its format.
/// Immutable.
record PathTable(List<Row> rows) {

    static final String FILE = ".ci/paths.txt";

    /// In the place of steps: `.ci/run` is enough.
    static final String GATE = "gate";

    /// In the place of steps: every step of the other rows, but the mutations.
    private static final String ALL = "all";

    /// One pattern of the table, with the steps of its line.
    record Row(String glob, Pattern pattern, List<String> steps) {

        Row(String glob, List<String> steps) {
            this(glob, Pattern.compile(Pattern.quote(glob).replace("*", "\\E.*\\Q")), steps);
        }
    }

    static PathTable read(Path root) {
        try {
            return parse(Files.readAllLines(root.resolve(FILE)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static PathTable parse(List<String> lines) {
        var written =
                new PathTable(
                        lines.stream()
                                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                                .flatMap(line -> rows(line).stream())
                                .toList());
        return new PathTable(written.rows().stream().map(written::spelledOut).toList());
    }

    private Row spelledOut(Row row) {
        return row.steps().contains(ALL) ? new Row(row.glob(), steps()) : row;
    }

    /// Every step that a row names, but the mutations.
    List<String> steps() {
        return rows.stream()
                .flatMap(row -> row.steps().stream())
                .filter(step -> !step.equals(GATE) && !step.equals(ALL))
                .filter(step -> !step.startsWith("mutations "))
                .distinct()
                .toList();
    }

    private static List<Row> rows(String line) {
        String[] sides = line.split(" +-> ", -1);
        if (sides.length != 2) {
            throw new IllegalArgumentException(FILE + " needs one arrow in this row: " + line);
        }
        List<String> steps = List.of(sides[1].split(", ", -1));
        return Pattern.compile(" +")
                .splitAsStream(sides[0])
                .map(glob -> new Row(glob, steps))
                .toList();
    }

    /// The row that counts for `file`, which is named from the root.
    Optional<Row> row(String file) {
        return rows.stream().filter(row -> row.pattern().matcher(file).matches()).findFirst();
    }

    /// The step that runs the slow tests in the source `file`.
    Optional<String> step(String file) {
        return row(file).map(row -> row.steps().getFirst()).filter(step -> !step.equals(GATE));
    }
}
