package proglog.learn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Where a chapter's pages tell about a task or a stage: a section of its own, or a row of a table.
/// Immutable.
///
/// @param title what it is about
/// @param page the file in the chapter's folder
/// @param place how to find it on the page
record Section(String title, String page, String place) {

    /// The page of a chapter's lesson.
    static final String README = "README.md";

    private static final String TASKS = "tasks/TASKS.md";

    static Section of(Chapter chapter, TaskId task) {
        Stream<Section> ofStages =
                chapter.stages().stream()
                        .filter(stage -> stage.task().equals(Optional.of(task)))
                        .map(Stage::section);
        Stream<Section> ofPages =
                Stream.of(TASKS, README).flatMap(page -> on(chapter, page, task).stream());
        return Stream.concat(ofStages, ofPages)
                .findFirst()
                .orElse(new Section("", README, "Tasks"));
    }

    private static Optional<Section> on(Chapter chapter, String page, TaskId task) {
        Path file = chapter.folder().resolve(page);
        String text = Files.exists(file) ? Chapter.read(file) : "";
        String id = Pattern.quote(task.toString());
        Matcher heading = Pattern.compile("(?m)^#+ (Task " + id + ": (.*))$").matcher(text);
        if (heading.find()) {
            return Optional.of(
                    new Section(heading.group(2).strip(), page, heading.group(1).strip()));
        }
        Matcher row = Pattern.compile("(?m)^\\| " + id + " \\|[^|]*\\|([^|]*)\\|").matcher(text);
        return row.find()
                ? Optional.of(new Section(row.group(1).strip(), page, "Tasks, the row of " + task))
                : Optional.empty();
    }

    /// `ch03-storage/README.md, Stage power-cut: survive a power cut`
    String in(Chapter chapter) {
        return "%s/%s, %s".formatted(chapter.name(), page, place);
    }
}
