package proglog.learn;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What the tests of one stage say about the reader's code, in words. Immutable.
///
/// @param outcome of its tests, and maybe of others
record Findings(Stage stage, TestProcess.Outcome outcome) {

    private static final int MOST_LINES = 8;

    private List<Result> results() {
        return outcome.results().stream().filter(stage::isTestedBy).toList();
    }

    // First of all what can be said in the fewest words: that a method is not written. Then a
    // story, which says more than an assertion.
    private List<Result> failed() {
        return results().stream()
                .filter(result -> !result.isOk())
                .sorted(
                        Comparator.comparing((Result result) -> !isBlank(result))
                                .thenComparing(result -> !isStory(result)))
                .toList();
    }

    private boolean isBlank(Result result) {
        return result.failure()
                .filter(Result.Failure::isUnwritten)
                .filter(failure -> place(failure).isPresent())
                .isPresent();
    }

    /// Whether the first failure is a method that the starter leaves blank for `other`.
    boolean isStoppedByTheBlankOf(Stage other) {
        return failed().stream()
                .limit(1)
                .filter(this::isBlank)
                .flatMap(result -> result.failure().stream())
                .anyMatch(failure -> failure.message().equals(other.name()));
    }

    private static boolean isStory(Result result) {
        return result.failure().filter(Result.Failure::isStory).isPresent();
    }

    private List<Note> notes() {
        return outcome.notes().stream().filter(note -> stage.isTestedBy(note.about())).toList();
    }

    boolean isGreen() {
        return state() == Route.State.GREEN;
    }

    /// A stage is not green if one of its checks could not run, unless that check is optional.
    Route.State state() {
        if (outcome.hung().isPresent() || !failed().isEmpty()) {
            return Route.State.OPEN;
        }
        boolean lacksACheck =
                notes().stream()
                        .anyMatch(
                                note -> results().isEmpty() || note.kind() == Note.Kind.UNCHECKED);
        if (lacksACheck) {
            return Route.State.UNCHECKED;
        }
        return results().isEmpty() ? Route.State.OPEN : Route.State.GREEN;
    }

    /// The warnings among the [#remarks].
    List<String> warnings() {
        return notes().stream()
                .filter(note -> note.kind() == Note.Kind.WARNING)
                .map(Note::line)
                .toList();
    }

    /// The scores, the warnings, and why checks could not run.
    List<String> remarks() {
        return notes().stream().map(Note::line).distinct().toList();
    }

    String count() {
        return results().size() == 1 ? "its one test" : "all %s tests".formatted(results().size());
    }

    /// Where to read again, and how to get a hint.
    static List<String> help(Stage stage) {
        return List.of(
                "read again: " + stage.section().in(stage.chapter()),
                "stuck? ./learn hint " + stage.shortName());
    }

    /// The first failure in words.
    List<String> firstFailure() {
        List<String> lines = new ArrayList<>();
        if (outcome.hung().isPresent()) {
            String test = outcome.hung().get();
            lines.add(
                    "FAILED  %s did not end: is there a deadlock or an endless loop?"
                            .formatted(
                                    test.substring(
                                            test.lastIndexOf('.', test.lastIndexOf('.') - 1) + 1)));
        } else if (failed().isEmpty()) {
            lines.add("FAILED  no test was found; is the test class of the stage in the project?");
        } else {
            Result first = failed().getFirst();
            lines.add("FAILED  " + first.sentence() + which(first));
            first.failure().ifPresent(failure -> lines.addAll(words(first, failure)));
            boolean isCutOff =
                    failed().stream()
                            .flatMap(one -> one.failure().stream())
                            .anyMatch(Result.Failure::isTimeout);
            if (isCutOff) {
                lines.add("a test ran out of time, so those after it were not run");
            }
            if (first.failure().filter(Result.Failure::isStory).isPresent()) {
                failed().stream() // one of them may be plainer than a long story
                        .skip(1)
                        .limit(MOST_LINES)
                        .forEach(other -> lines.add("also    " + other.sentence() + which(other)));
            }
        }
        return lines;
    }

    // One case of several.
    private static String which(Result result) {
        boolean isOneOfSeveral =
                !result.display().startsWith(result.test()) && !result.test().isEmpty();
        return isOneOfSeveral ? ": " + result.display() : "";
    }

    private List<String> words(Result result, Result.Failure failure) {
        List<String> lines = new ArrayList<>();
        Optional<String> own = place(failure);
        if (failure.isUnwritten()) {
            lines.add("        not written yet" + own.map(at -> ": " + at).orElse(""));
            return lines;
        }
        if (failure.isStory()) {
            lines.addAll(failure.message().lines().toList());
            own.ifPresent(at -> lines.add("thrown from your " + at));
            return lines;
        }
        if (!failure.type().endsWith("AssertionError")
                && !failure.type().endsWith("AssertionFailedError")) {
            lines.add("        " + failure.type().substring(failure.type().lastIndexOf('.') + 1));
        }
        failure.message()
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("[see "))
                .limit(MOST_LINES)
                .forEach(line -> lines.add("        " + line));
        String verb = failure.isTimeout() ? "it was in" : "thrown from";
        own.ifPresent(at -> lines.add("        %s your %s".formatted(verb, at)));
        failure.frames().stream()
                .filter(frame ->
                        frame.type().equals(result.testClass())
                                || frame.file().matches(".*(Contract|Checks).java"))
                .findFirst()
                .ifPresent(frame ->
                        lines.add(
                                "        asked for in %s:%s"
                                        .formatted(frame.file(), frame.line())));
        return lines;
    }

    private Optional<String> place(Result.Failure failure) {
        return failure.frames().stream()
                .filter(stage::isReaders)
                .map(frame -> "%s:%s".formatted(frame.file(), frame.line()))
                .findFirst();
    }
}
