package proglog.learn;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A step by which a lesson leads towards the answer of its stage: a comment in the lesson, whose
/// form the workbook's README has. Immutable.
///
/// @param greenUpTo the name of the last stage that is green after this step
/// @param parts classes of the stage's answer, and diffs in the stage's directory
record WorkedStep(Stage stage, String greenUpTo, List<String> parts) {

    private static final Pattern COMMENT =
            Pattern.compile("<!-- step, green up to (\\S+): (.+?) -->");
    private static final Pattern HUNK = Pattern.compile("(?ms)^@@ ([\\w.]+).*?\n(.*?)(?=^@@|\\z)");

    static List<WorkedStep> of(Stage stage) {
        return COMMENT.matcher(stage.lesson())
                .results()
                .map(step ->
                        new WorkedStep(stage, step.group(1), List.of(step.group(2).split(" "))))
                .toList();
    }

    /// What this step makes of `before`.
    ProjectFiles after(ProjectFiles before, ProjectFiles answer) {
        ProjectFiles files = before;
        for (String part : parts) {
            ProjectFiles taken = answer.named(name -> name.endsWith("/" + part));
            files = taken.texts().isEmpty() ? diff(part).in(files) : files.with(taken);
        }
        return files;
    }

    // A hunk is applied as a mistake's change is: its old text occurs once in the file.
    private Mistake diff(String name) {
        String file = "stages/%s/%s".formatted(stage.id(), name);
        return new Mistake(
                file,
                HUNK.matcher(Chapter.read(stage.chapter().folder().resolve(file)))
                        .results()
                        .map(WorkedStep::change)
                        .collect(Collectors.joining()));
    }

    private static String change(MatchResult hunk) {
        String old = hunk.group(2).replaceAll("(?m)^\\+.*\n|^[ -]", "");
        String changed = hunk.group(2).replaceAll("(?m)^-.*\n|^[ +]", "");
        return "in: %s\n<<<<\n%s====\n%s>>>>\n".formatted(hunk.group(1), old, changed);
    }
}
