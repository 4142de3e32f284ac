package proglog.learn;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import proglog.launcher.Turn;

/// Adds to a reader's project the files that it lacks, for its road, for a side trip, or for stages
/// that are newer than the project. It changes no line that the reader wrote, and what was green
/// stays green.
record ProjectUpdate(Project project, PrintStream out) {

    private static final List<String> WRAPPER =
            List.of("mvnw", "mvnw.cmd", ".mvn/wrapper/maven-wrapper.properties");
    // The POM comes last: with it the project exists.
    private static final List<String> GIVEN =
            List.of("README.md", ".gitignore", ".vscode/settings.json", "pom.xml");

    private static final String EARLIER_FLAGS =
            "<argLine>--enable-native-access=ALL-UNNAMED"
                    + " --sun-misc-unsafe-memory-access=allow</argLine>";

    /// Writes the files of the chosen road.
    void create() {
        add(project.answers().starterOf(wanted(project.route(), List.of())).named(this::isMissing));
    }

    /// Updates a project that lacks a stage of its road, because an answer may use any starter.
    void prepareForAnAnswer() {
        include(List.of());
    }

    /// Updates a project that lacks one of `stages`, or a stage of its road. This comes before a
    /// check: the checks of a stage that was split no longer cover the new stages.
    void include(List<Stage> stages) {
        Route route = project.route();
        if (wanted(route, stages).stream().anyMatch(route::isMissing)) {
            update(stages);
        }
    }

    /// Brings a project that exists up to date, and says what it has added.
    void update() {
        update(List.of());
    }

    private void update(List<Stage> more) {
        try (Turn _ = Turn.take(project.scratch(), "update", out)) {
            Route before = project.route();
            List<Stage> green = before.stagesIn(Route.State.GREEN);
            List<Stage> wanted = wanted(before, more);
            List<Stage> newer = wanted.stream().filter(before::isMissing).toList();
            ProjectFiles starter = project.answers().starterOf(wanted);
            newer.stream()
                    .filter(stage -> before.map().origin(stage).isEmpty())
                    .forEach(stage -> warnOfTakenNames(stage, newer, starter));
            newer.forEach(before::inherit);
            List<String> added =
                    add(starter.named(name -> isMissing(name) && isWanted(name, newer)));
            Route after = project.route();
            green.forEach(stage -> after.remember(stage, Route.State.GREEN));
            report(added, newer);
            addFlags();
            setGuidedRaftAside();
        }
    }

    /// Moves the classes and tests of guided Raft to the backups. Releases up to 6a2e5a0e put them
    /// into projects. They import an annotation that is gone, so Maven could not compile a project
    /// that has them.
    void setGuidedRaftAside() {
        try (Turn _ = Turn.take(project.scratch(), "update", out)) {
            ProjectFiles raft =
                    project.files()
                            .named(name -> name.matches("src/(main|test)/java/proglog/raft/.*"));
            if (!raft.having("import proglog.Task;").texts().isEmpty()) {
                Path kept = project.replace(raft, ProjectFiles.NONE).orElseThrow();
                out.printf(
                        "the course has no guided Raft any more; its files are saved in %s%n"
                                + "  if you wrote Raft there, write the stages of chapter 8 now, or"
                                + " run ./learn solution send-snapshots --take%n",
                        project.shown(kept));
            }
        }
    }

    private void report(List<String> added, List<Stage> newer) {
        out.printf(
                "%s is your project; files that were missing: %s%n",
                project.shown(project.folder()), added.size());
        added.stream()
                .filter(name -> newer.stream().noneMatch(stage -> stage.isTestedIn(name)))
                .forEach(name -> out.printf("  added %s%n", name));
        if (!newer.isEmpty()) {
            out.printf("new to your project: stage %s%n", Stage.names(newer));
        }
    }

    // The road, what the project has, and `more`.
    private static List<Stage> wanted(Route route, List<Stage> more) {
        CourseMap map = route.map();
        List<Stage> road = route.road().stages();
        return completed(
                map,
                map.stages().stream()
                        .filter(stage ->
                                road.contains(stage)
                                        || more.contains(stage)
                                        || !route.isMissing(stage))
                        .toList());
    }

    private static List<Stage> completed(CourseMap map, List<Stage> some) {
        List<Stage> more =
                map.withNeeds(
                        some.stream()
                                .flatMap(stage -> map.stretch(stage).stream())
                                .distinct()
                                .toList());
        return more.equals(some) ? more : completed(map, more);
    }

    private boolean isMissing(String name) {
        return !Files.exists(project.folder().resolve(name));
    }

    // A lesson may have the reader delete a manifest, which must not come back.
    private boolean isWanted(String name, List<Stage> newer) {
        return name.startsWith("src/")
                || project.stages().stream()
                        .filter(stage -> project.answers().isWrittenIn(stage).test(name))
                        .limit(1)
                        .allMatch(newer::contains);
    }

    // Only for the first stage in these files: a later one finds them written, and so does a stage
    // that was split off another.
    private void warnOfTakenNames(Stage stage, List<Stage> newer, ProjectFiles starter) {
        List<Stage> sharing =
                stage.chapter().stages().stream().filter(stage::sharesFilesWith).toList();
        if (stage.writes().isEmpty()
                || !sharing.getFirst().equals(stage)
                || !newer.containsAll(sharing)) {
            return;
        }
        ProjectFiles brought = starter.named(project.answers().isWrittenIn(stage));
        for (String name : brought.unlikeInCode(project.files()).texts().keySet()) {
            if (!isMissing(name)
                    && !stage.writes().contains(Answers.SHARED + Path.of(name).getFileName())) {
                out.printf(
                        "your %s is kept, but %s has a starter of that name; to get the starter,"
                                + " rename your file and run ./learn update%n",
                        name, stage.name());
            }
        }
    }

    private List<String> add(ProjectFiles sources) {
        sources.writeTo(project.folder());
        new TestPlan(project).create();
        List<String> added = new ArrayList<>(sources.texts().keySet());
        added.addAll(copy(WRAPPER, project.root()));
        added.addAll(copy(GIVEN, project.answers().starterFolder()));
        return added;
    }

    private List<String> copy(List<String> names, Path source) {
        List<String> missing = names.stream().filter(this::isMissing).toList();
        try {
            for (String name : missing) {
                Path copy = project.folder().resolve(name);
                Files.createDirectories(copy.getParent());
                Files.copy(source.resolve(name), copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return missing;
    }

    // Only if that line is as an earlier starter had it.
    private void addFlags() {
        Path pom = project.folder().resolve("pom.xml");
        String starter = Chapter.read(project.answers().starterFolder().resolve("pom.xml"));
        String flags = "<argLine>%s</argLine>".formatted(Module.element(starter, "argLine"));
        try {
            String text = Files.readString(pom);
            if (text.contains(EARLIER_FLAGS)) {
                Folders.write(pom, text.replace(EARLIER_FLAGS, flags));
                out.println("  added the flags that Atomix needs to the argLine of pom.xml");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
