package proglog.learn;

import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import proglog.launcher.HeldFiles;

/// The reader's own Maven project, and how far its stages are. For one thread only.
record Project(Workbook workbook, Path folder) {

    /// The key under which the project's folder is remembered, if it is not the usual one.
    static final String PLACE = "project";

    private static final Duration PATIENCE = Duration.ofMinutes(30);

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

    Path root() {
        return workbook.course().root();
    }

    /// All stages of the course in order.
    List<Stage> stages() {
        return workbook.course().stages();
    }

    /// Its sources, and the other files that stages are written in.
    ProjectFiles files() {
        ProjectFiles files = ProjectFiles.read(folder.resolve("src"), "src/");
        for (String place : stages().stream().flatMap(one -> one.writes().stream()).toList()) {
            Path path = folder.resolve(place);
            if (Files.isRegularFile(path)) {
                files = files.with(place, Chapter.read(path));
            } else {
                files = files.with(ProjectFiles.readAll(path, place));
            }
        }
        return files;
    }

    Route route() {
        Route route = new Route(this);
        route.road().adoptEarlierPlace();
        return route;
    }

    /// The stages whose tests the project lacks, because they are newer or off its road.
    List<Stage> missingStages() {
        List<String> tests =
                Chapter.javaFiles(folder.resolve(ProjectFiles.TESTS)).stream()
                        .map(file -> String.valueOf(file.getFileName()))
                        .toList();
        return stages().stream().filter(stage -> !tests.contains(stage.test() + ".java")).toList();
    }

    /// The course's library, built if it is stale, with what the reader has added to the POM. Files
    /// that no longer compile on it are set aside first.
    CourseLibrary library(PrintStream out) {
        new ProjectUpdate(this, out).setGuidedRaftAside();
        CourseLibrary library = CourseLibrary.copied(root(), out);
        boolean hasMore =
                Module.read(folder, "").dependencies().size() > 1
                        || Chapter.read(folder.resolve("pom.xml")).contains("<scope>test<");
        if (library.isNew() || hasMore) {
            library.install(out);
        }
        if (!hasMore) {
            return library;
        }
        Path pom = folder.resolve("pom.xml");
        return library.with(
                new Maven(root(), out)
                        .resolve(
                                pom,
                                library.jars().toString(),
                                scratch(),
                                "Maven cannot get the dependencies of " + shown(pom)));
    }

    /// Compiles the project for the stages of `chapter` that count. Returns all that it runs on.
    ClassPath compiled(CourseLibrary library, Chapter chapter) {
        return compiled(library, route().road().of(chapter), System.err);
    }

    /// Compiles the project for `stages` of one chapter. Returns all that it runs on.
    ClassPath compiled(CourseLibrary library, List<Stage> stages, PrintStream out) {
        ClassPath below = library.classPath();
        try (ProjectCompiler compiler = ProjectCompiler.open(library, scratch())) {
            return below.behind(List.of(folder.resolve(ProjectFiles.RESOURCES)))
                    .behind(new StageCompilation(this, compiler, stages, out).compile());
        }
    }

    /// Runs `trial` in the project's folder, and shows on a terminal how far it has come.
    ///
    /// @param isDebugged whether the tests wait for a debugger
    TestProcess.Outcome test(
            Trial trial,
            CourseLibrary library,
            ClassPath classes,
            boolean isDebugged,
            PrintStream out) {
        TestProcess tests =
                TestProcess.ofStages(library, folder, classes, scratch().resolve("run"), PATIENCE);
        boolean isTerminal =
                Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
        try (var ticker = new CheckTicker(out, isTerminal)) {
            return (isDebugged ? tests.debugged(out) : tests).run(List.of(trial), ticker);
        }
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
                    Folders.fresh(
                            workbook.course().memory().resolve("backups/project"),
                            workbook.clock());
            for (String name : replaced.texts().keySet()) {
                Files.createDirectories(kept.resolve(name).getParent());
                Files.copy(folder.resolve(name), kept.resolve(name));
            }
            others.writeTo(folder);
            for (String name : replaced.texts().keySet()) {
                if (!others.texts().containsKey(name)) {
                    HeldFiles.delete(folder.resolve(name));
                }
            }
            return Optional.of(kept);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// `path` as a reader in the repository would type it.
    Path shown(Path path) {
        Path home = workbook.course().home();
        return path.startsWith(home) ? home.relativize(path) : path;
    }
}
