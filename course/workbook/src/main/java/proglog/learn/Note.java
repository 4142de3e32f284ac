package proglog.learn;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// What a test has said that is neither a success nor a failure. Immutable.
///
/// @param about the test
record Note(Kind kind, Result about, String text) {

    enum Kind {
        /// what the test has measured
        SCORE,
        /// a part of the reader's work that a green test does not judge
        UNJUDGED,
        /// a call in the reader's code that is wrong on another system
        WARNING,
        /// why the test could not run on this machine
        UNCHECKED,
        /// the same for a test with the tag `optional`
        OPTIONAL
    }

    /// Reads a line that the runner wrote; most lines are no notes.
    static Optional<Note> parse(String line) {
        List<String> cells = Arrays.asList(line.split("\t", -1));
        return Arrays.stream(Kind.values())
                .filter(kind -> kind.name().equals(cells.getFirst()))
                .findFirst()
                .map(kind ->
                        new Note(
                                kind,
                                new Result(
                                        cells.get(1),
                                        cells.get(2),
                                        cells.get(3),
                                        cells.get(4),
                                        Optional.empty()),
                                cells.get(5).replace("\u0001", "\n").replace("\u0002", "\t")));
    }

    /// For the reader.
    String line() {
        return switch (kind) {
            case SCORE -> "  score: " + text;
            case UNJUDGED -> "  not checked: " + text;
            case WARNING -> "  warning: " + text.replace("\n", "\n    ");
            case UNCHECKED -> "  " + text;
            case OPTIONAL -> "  its optional part was not checked: " + text;
        };
    }
}
