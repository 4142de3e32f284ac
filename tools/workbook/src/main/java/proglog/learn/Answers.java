package proglog.learn;

import static proglog.learn.ProjectFiles.JAVA;
import static proglog.learn.ProjectFiles.PROTO;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The starter of a reader's project, and the model answers that take its place. Immutable.
///
/// A chapter's folder `answer` has its package as it is after the last stage, and `stages/3b` as it
/// is after an earlier one. The starters and answers of Raft are made from its tasks.
record Answers(Course course) {

    private static final Set<String> GIVEN = Set.of("Main.java", "package-info.java");

    /// The folder that a new project is a copy of.
    Path starterFolder() {
        return course.root().resolve("tools/course/starter");
    }

    /// All sources of a new project.
    ProjectFiles starter() {
        ProjectFiles starter = ProjectFiles.read(starterFolder().resolve("src"), "src/");
        for (Chapter chapter : course.chapters()) {
            List<Stage> stages = Stage.of(chapter);
            starter = starter.with(raft(chapter, stages)).with(raftTests(chapter, stages));
        }
        return starter;
    }

    // The test of a stage of Raft is the class that has its task's tag, under the stage's name.
    private static ProjectFiles raftTests(Chapter chapter, List<Stage> stages) {
        String folder = ProjectFiles.TESTS + "proglog/raft/";
        ProjectFiles all = ProjectFiles.read(chapter.folder().resolve(folder), folder);
        ProjectFiles tests = all.named(name -> !name.matches(".*(Test|package-info).java"));
        for (Stage stage : stages) {
            for (String text : all.texts().values()) {
                if (stage.task()
                        .filter(task -> text.contains("\n@Tag(\"" + task.tag() + "\")"))
                        .isPresent()) {
                    String renamed = text.replaceFirst("class \\w+Test", "class " + stage.test());
                    tests = tests.with(folder + stage.test() + ".java", renamed);
                }
            }
        }
        return tests;
    }

    /// The files of the chapter's Raft, with the tasks of these stages blank.
    ProjectFiles raft(Chapter chapter, List<Stage> blank) {
        if (Stage.of(chapter).stream().allMatch(stage -> stage.task().isEmpty())) {
            return ProjectFiles.NONE;
        }
        Set<TaskId> tasks =
                blank.stream().flatMap(stage -> stage.task().stream()).collect(Collectors.toSet());
        ProjectFiles files = ProjectFiles.NONE;
        for (Source file : chapter.references()) {
            Map<Method, String> bodies =
                    file.tasks().stream()
                            .filter(method -> tasks.contains(method.task().orElseThrow()))
                            .collect(
                                    Collectors.toMap(
                                            method -> method, method -> Blank.body(file, method)));
            files = files.with(JAVA + file.name(), file.with(bodies));
        }
        return files.below(ProjectFiles.RAFT);
    }

    /// The folder of the chapter's package in a project: `src/main/java/mylog/storage/`.
    String packageFolder(Chapter chapter) {
        return ProjectFiles.read(chapter.folder().resolve("answer"), JAVA).texts().keySet().stream()
                .filter(name -> name.endsWith("/Main.java"))
                .map(name -> name.substring(0, name.lastIndexOf('/') + 1))
                .findFirst()
                .orElseThrow(
                        () -> new StuckException(chapter.name() + " has no answer/…/Main.java"));
    }

    /// Those of `files` that the reader writes in this chapter, but for Raft.
    ProjectFiles partOf(Chapter chapter, ProjectFiles files) {
        String folder = packageFolder(chapter);
        boolean hasProto = !of(chapter).below(PROTO).texts().isEmpty();
        return files.named(name -> name.startsWith(folder) || (hasProto && name.startsWith(PROTO)));
    }

    /// The chapter's package after its last stage.
    ProjectFiles of(Chapter chapter) {
        return placed(ProjectFiles.read(chapter.folder().resolve("answer"), ""), JAVA);
    }

    /// The folder with the answer of `stage`: its own, or that of the next stage with one.
    Path folder(Stage stage) {
        return Stage.of(stage.chapter()).stream()
                .dropWhile(other -> !other.equals(stage))
                .flatMap(later -> ownFolder(later).stream())
                .findFirst()
                .orElse(stage.chapter().folder().resolve("answer"));
    }

    /// The folder in `stages`, if this stage has one.
    Optional<Path> ownFolder(Stage stage) {
        return Optional.of(stage.chapter().folder().resolve("stages").resolve(stage.id()))
                .filter(Files::isDirectory);
    }

    /// The chapter's package after `stage`.
    ProjectFiles of(Stage stage) {
        Path folder = folder(stage);
        return folder.endsWith("answer") ? of(stage.chapter()) : flat(stage.chapter(), folder);
    }

    /// The chapter's package from a folder without subfolders, which may leave out what the starter
    /// gives, and the proto file.
    ProjectFiles flat(Chapter chapter, Path folder) {
        return of(chapter)
                .named(name ->
                        name.startsWith(PROTO)
                                || GIVEN.contains(name.substring(name.lastIndexOf('/') + 1)))
                .with(placed(ProjectFiles.read(folder, ""), packageFolder(chapter)));
    }

    private static ProjectFiles placed(ProjectFiles files, String javaFolder) {
        ProjectFiles placed = ProjectFiles.NONE;
        for (Map.Entry<String, String> file : files.texts().entrySet()) {
            String folder = file.getKey().endsWith(".proto") ? PROTO : javaFolder;
            placed = placed.with(folder + file.getKey(), file.getValue());
        }
        return placed;
    }

    /// The full name of the test class of `stage`.
    String test(Stage stage) {
        if (stage.task().isPresent()) {
            return "proglog.raft." + stage.test();
        }
        Path tests = starterFolder().resolve(ProjectFiles.TESTS);
        return Chapter.javaFiles(tests).stream()
                .filter(file -> file.endsWith(stage.test() + ".java"))
                .map(file -> Chapter.name(tests, file).replace(".java", "").replace('/', '.'))
                .findFirst()
                .orElseThrow(() -> new StuckException("the starter has no " + stage.test()));
    }
}
