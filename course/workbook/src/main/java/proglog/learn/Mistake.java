package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A classic mistake in a stage's answer: a file in `course/stages/mistakes`, whose form the
/// workbook's README has. Immutable.
///
/// @param name `3b-forgets-the-sync`
record Mistake(String name, String text) {

    static final String FOLDER = "course/stages/mistakes";

    private static final Pattern RULE = Pattern.compile("(?m)^rule: (.+)$");
    private static final Pattern SAYS = Pattern.compile("(?m)^(?:says|warns): (.+)$");
    private static final Pattern WARNS = Pattern.compile("(?m)^warns: ");
    private static final Pattern CHANGE =
            Pattern.compile("(?ms)^in: (\\S+)$|^<<<<\n(.*?)\n?^====\n(.*?)\n?^>>>>$");

    static List<Mistake> of(Path root, Stage stage) {
        Path folder = root.resolve(FOLDER);
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> Chapter.name(folder, file).startsWith(stage.id() + "-"))
                    .sorted()
                    .map(file ->
                            new Mistake(
                                    Chapter.name(folder, file).replace(".txt", ""),
                                    Chapter.read(file)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Whether the stage stays green with this mistake, and only warns.
    boolean isOnlyWarnedOf() {
        return WARNS.matcher(text).find();
    }

    /// The words that the stage's failure or warning must have.
    String words() {
        Matcher says = SAYS.matcher(text);
        if (!says.find()) {
            throw new StuckException("the mistake %s has no line 'says: '".formatted(name));
        }
        return says.group(1).strip();
    }

    /// The words of the lesson that this mistake disobeys.
    List<String> rules() {
        return RULE.matcher(text).results().map(rule -> rule.group(1)).toList();
    }

    /// What it changes: the name of each file, the right lines after `-`, and the wrong ones after
    /// `+`.
    List<String> diff() {
        return CHANGE.matcher(text)
                .results()
                .flatMap(change ->
                        change.group(1) != null
                                ? Stream.of("==== " + change.group(1))
                                : Stream.concat(
                                        change.group(2).lines().map(line -> "- " + line),
                                        change.group(3).lines().map(line -> "+ " + line)))
                .toList();
    }

    /// `answer` with this mistake in it.
    ProjectFiles in(ProjectFiles answer) {
        ProjectFiles changed = answer;
        String file = "";
        for (Matcher change = CHANGE.matcher(text); change.find(); ) {
            if (change.group(1) != null) {
                file = "/" + change.group(1);
            } else {
                changed = replace(changed, file, change.group(2), change.group(3));
            }
        }
        return changed;
    }

    private ProjectFiles replace(ProjectFiles files, String file, String right, String wrong) {
        for (var source : files.named(path -> ("/" + path).endsWith(file)).texts().entrySet()) {
            int at = source.getValue().indexOf(right);
            if (at >= 0 && at == source.getValue().lastIndexOf(right)) {
                return files.with(source.getKey(), source.getValue().replace(right, wrong));
            }
        }
        throw new StuckException(
                "the mistake %s: this is not exactly once in %s:\n%s".formatted(name, file, right));
    }
}
