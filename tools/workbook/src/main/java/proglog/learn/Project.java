package proglog.learn;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The reader's own Maven project, and how far its stages are. For one thread only.
record Project(Workbook workbook, Path folder) {

    /// The key under which the project's folder is remembered, if it is not the usual one.
    static final String PLACE = "project";

    private static final String AT = "stages.at";

    /// Where the project is, or would be.
    static Project of(Workbook workbook) {
        Path home = workbook.course().home();
        return new Project(
                workbook, home.resolve(workbook.progress().get(PLACE).orElse("my-proglog")));
    }

    boolean exists() {
        return Files.exists(folder.resolve("pom.xml"));
    }

    /// This project, which must exist.
    Project required() {
        if (!exists()) {
            throw new StuckException(
                    "there is no project in %s; ./learn new makes it".formatted(shown(folder)));
        }
        return this;
    }

    Answers answers() {
        return new Answers(workbook.course());
    }

    CourseLibrary library() {
        return new CourseLibrary(workbook.course().root());
    }

    /// All stages of the course in order.
    List<Stage> stages() {
        return workbook.course().chapters().stream()
                .flatMap(chapter -> Stage.of(chapter).stream())
                .toList();
    }

    ProjectFiles files() {
        return ProjectFiles.read(folder.resolve("src"), "src/");
    }

    /// Builds the library if it is stale, and compiles the project. Returns all that it runs on.
    ClassPath compiled(PrintStream out) {
        CourseLibrary library = library();
        if (new Build(library.root(), out).ensure(CourseLibrary.MODULE)) {
            library.install();
        }
        ClassPath below = library.classPath();
        return below.behind(new ProjectCompiler(library, scratch()).compile(files(), below));
    }

    /// The folder for what `./learn` makes of the project.
    Path scratch() {
        return folder.resolve("target/learn");
    }

    /// Puts `others` in the place of the files `replaced`, and tells where those are kept now.
    Optional<Path> replace(ProjectFiles replaced, ProjectFiles others) {
        if (replaced.equals(others)) {
            return Optional.empty();
        }
        try {
            Path kept =
                    Desk.fresh(
                            workbook.course().memory().resolve("backups/project"),
                            workbook.clock());
            for (String name : replaced.texts().keySet()) {
                Files.createDirectories(kept.resolve(name).getParent());
                Files.copy(folder.resolve(name), kept.resolve(name));
            }
            for (Map.Entry<String, String> file : others.texts().entrySet()) {
                Desk.write(folder.resolve(file.getKey()), file.getValue());
            }
            for (String name : replaced.texts().keySet()) {
                if (!others.texts().containsKey(name)) {
                    Files.delete(folder.resolve(name));
                }
            }
            return Optional.of(kept);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Whether `stage` is green with `files`, was green with other code, or never was.
    Workbook.State state(Stage stage, ProjectFiles files) {
        return workbook.progress()
                .get("green." + stage.id())
                .map(green ->
                        green.equals(fingerprint(stage, files))
                                ? Workbook.State.GREEN
                                : Workbook.State.CHANGED)
                .orElse(Workbook.State.BLANK);
    }

    void remember(Stage stage, ProjectFiles files, boolean isGreen) {
        if (isGreen) {
            workbook.progress().put("green." + stage.id(), fingerprint(stage, files));
        } else {
            workbook.progress().remove("green." + stage.id());
        }
    }

    private String fingerprint(Stage stage, ProjectFiles files) {
        return stage.task().isPresent()
                ? files.below(ProjectFiles.RAFT).fingerprint()
                : answers().partOf(stage.chapter(), files).fingerprint();
    }

    /// Whether each stage of Raft has been green.
    boolean hasRaft() {
        List<Stage> raft = stages().stream().filter(stage -> stage.task().isPresent()).toList();
        ProjectFiles files = files();
        return exists()
                && !raft.isEmpty()
                && raft.stream().allMatch(stage -> state(stage, files) != Workbook.State.BLANK);
    }

    /// Notes the chapter that the reader works on.
    void goTo(Chapter chapter) {
        workbook.progress().put(AT, String.valueOf(chapter.number()));
    }

    /// The stages that are not green as they stand: first those from the reader's chapter on.
    List<Stage> open() {
        ProjectFiles files = files();
        int at = Integer.parseInt(workbook.progress().get(AT).orElse("0"));
        return stages().stream()
                .filter(stage -> state(stage, files) != Workbook.State.GREEN)
                .sorted(Comparator.comparing(stage -> stage.chapter().number() < at))
                .toList();
    }

    /// `path` as a reader in the repository would type it.
    Path shown(Path path) {
        Path home = workbook.course().home();
        return path.startsWith(home) ? home.relativize(path) : path;
    }
}
