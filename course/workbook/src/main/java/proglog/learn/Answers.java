package proglog.learn;

import static proglog.learn.ProjectFiles.JAVA;
import static proglog.learn.ProjectFiles.PROTO;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The starter of a reader's project, and the model answers that take its place. Immutable.
///
/// A chapter's folder `answer` has its package as it is after the last stage, and `stages/3b` has
/// the files that an earlier stage adds or changes. Their subfolder `files`, like the starter's,
/// has what lands in the project under the same path.
record Answers(Course course) {

    private static final Set<String> GIVEN = Set.of("Main.java", "package-info.java");
    private static final String FILES = "files";
    static final String SHARED = "+"; // before a class that the chapter's stages keep

    /// The folder that a new project is a copy of.
    Path starterFolder() {
        return course.root().resolve("course/stages/starter");
    }

    /// The sources of a new project that holds only `stages`.
    ProjectFiles starterOf(List<Stage> stages) {
        List<Stage> others =
                course.stages().stream().filter(stage -> !stages.contains(stage)).toList();
        Predicate<String> isOfOthers = isWrittenInAny(others).and(isWrittenInAny(stages).negate());
        return withoutAnEarlyPod(
                starter()
                        .named(isOfOthers.negate())
                        .named(name -> !isOfOthers.test(name.replace(ProjectFiles.TESTS, JAVA)))
                        .named(name -> others.stream().noneMatch(stage -> stage.isTestedIn(name))));
    }

    private Predicate<String> isWrittenInAny(List<Stage> stages) {
        return stages.stream().map(this::isWrittenIn).reduce(_ -> false, Predicate::or);
    }

    /// `Pod` is given with the main road's package, but compiles only with the full road's classes.
    static ProjectFiles withoutAnEarlyPod(ProjectFiles files) {
        String node = JAVA + "mylog/node/";
        return files.texts().containsKey(node + "SecureNode.java")
                ? files
                : files.named(name -> !name.equals(node + "Pod.java"));
    }

    /// The starters and tests of all stages.
    ProjectFiles starter() {
        return ProjectFiles.read(starterFolder().resolve("src"), "src/")
                .with(ProjectFiles.readAll(starterFolder().resolve(FILES), ""));
    }

    /// The starters that the stages of `chapter` are written in.
    ProjectFiles blank(Chapter chapter) {
        return starter().named(isWrittenInAny(chapter.stages()));
    }

    /// The folder of the chapter's package in a project: `src/main/java/mylog/storage/`.
    String packageFolder(Chapter chapter) {
        Path answer = chapter.folder().resolve("answer");
        List<String> taken =
                chapter.stages().stream().flatMap(stage -> stage.writes().stream()).toList();
        return Chapter.javaFiles(answer.resolve("mylog")).stream()
                .filter(file -> file.endsWith("Main.java"))
                .map(file -> JAVA + Chapter.name(answer, file).replaceFirst("[^/]+$", ""))
                .filter(folder -> !taken.contains(folder))
                .findFirst()
                .orElseThrow(
                        () -> new StuckException(chapter.name() + " has no answer/…/Main.java"));
    }

    /// The files and folders of a project that `stage` is written in.
    List<String> places(Stage stage) {
        String folder = packageFolder(stage.chapter());
        return stage.writes().isEmpty()
                ? List.of(folder)
                : stage.writes().stream().map(place -> inProject(place, folder)).toList();
    }

    /// Where the reader writes for `stage`. A chapter with a proto file begins with that file.
    List<String> shownPlaces(Stage stage) {
        boolean isProto = hasProto(stage.chapter()) && stage.chapter().stages().indexOf(stage) == 0;
        return isProto ? List.of(PROTO + "log.proto") : places(stage);
    }

    private static String inProject(String place, String packageFolder) {
        String name = place.startsWith(SHARED) ? place.substring(SHARED.length()) : place;
        return name.matches("\\w+\\.java") ? packageFolder + name : name;
    }

    /// Whether a file of a project, by its name, is one that `stage` is written in.
    Predicate<String> isWrittenIn(Stage stage) {
        Predicate<String> isInPlace = isIn(places(stage));
        if (!stage.writes().isEmpty()) {
            return isInPlace;
        }
        boolean hasProto = hasProto(stage.chapter());
        String folder = packageFolder(stage.chapter());
        List<String> ofOthers =
                stage.chapter().stages().stream()
                        .flatMap(other -> other.writes().stream())
                        .filter(place -> !place.startsWith(SHARED))
                        .map(place -> inProject(place, folder))
                        .toList();
        return isInPlace
                .or(name -> hasProto && name.startsWith(PROTO))
                .and(isIn(ofOthers).negate());
    }

    private static Predicate<String> isIn(List<String> places) {
        return name -> places.stream().anyMatch(name::startsWith);
    }

    /// Whether a file of a project, by its name, is code or a test of a chapter after `chapter`.
    Predicate<String> isAfter(Chapter chapter) {
        List<String> later = new ArrayList<>();
        for (Chapter other : course.chapters()) {
            if (other.number() > chapter.number()) {
                other.stages().forEach(stage -> later.addAll(places(stage)));
                later.addAll(hasProto(other) ? List.of(PROTO) : List.of());
            }
        }
        return name -> isIn(later).test(name.replace(ProjectFiles.TESTS, JAVA));
    }

    private static boolean hasProto(Chapter chapter) {
        return Files.exists(chapter.folder().resolve("answer/log.proto"));
    }

    /// The answers of the chapters before `chapter`.
    ProjectFiles before(Chapter chapter) {
        return course.chapters().stream()
                .filter(other -> other.number() < chapter.number())
                .map(this::of)
                .reduce(ProjectFiles.NONE, ProjectFiles::with);
    }

    /// The chapter's files after its last stage.
    ProjectFiles of(Chapter chapter) {
        return read(chapter.folder().resolve("answer"), JAVA);
    }

    /// Whether the answer of `stage` is an earlier one, and not the chapter's: it or a later stage
    /// in the same files has a directory in `stages/`.
    boolean isEarlier(Stage stage) {
        return stage.chapter().stages().stream()
                .dropWhile(other -> !other.equals(stage))
                .anyMatch(later -> stage.sharesFilesWith(later) && ownFolder(later).isPresent());
    }

    /// The directory with the files that `stage` changes.
    Path folder(Stage stage) {
        return ownFolder(stage).orElse(stage.chapter().folder().resolve("answer"));
    }

    /// The directory in `stages/`, if this stage has one.
    Optional<Path> ownFolder(Stage stage) {
        return Optional.of(stage.chapter().folder().resolve("stages").resolve(stage.id()))
                .filter(Files::isDirectory);
    }

    /// The files that `stage` is written in, as they are after it.
    ProjectFiles of(Stage stage) {
        return isEarlier(stage) ? inherited(stage).with(stored(stage)) : stored(stage);
    }

    /// The files that `stage` is written in, as the starter and the stages before it leave them.
    ProjectFiles inherited(Stage stage) {
        return completed(
                stage,
                stage.chapter().stages().stream()
                        .takeWhile(other -> !other.equals(stage))
                        .map(this::stored)
                        .reduce(ProjectFiles.NONE, ProjectFiles::with)
                        .named(isWrittenIn(stage)));
    }

    /// The changes of an earlier answer, or else the stage's files in the chapter's answer.
    ProjectFiles stored(Stage stage) {
        return isEarlier(stage)
                ? ownFolder(stage).map(folder -> flat(stage, folder)).orElse(ProjectFiles.NONE)
                : of(stage.chapter()).named(isWrittenIn(stage));
    }

    /// Those files of an earlier or another answer that `stage` is written in. The folder has no
    /// subfolders for packages.
    ProjectFiles flat(Stage stage, Path folder) {
        String javaFolder =
                places(stage).stream()
                        .filter(place -> place.startsWith(JAVA) && place.endsWith("/"))
                        .findFirst()
                        .orElseGet(() -> packageFolder(stage.chapter()));
        return read(folder, javaFolder).named(isWrittenIn(stage));
    }

    /// `some` files of `stage`, with the classes and the proto file that they leave out.
    ProjectFiles completed(Stage stage, ProjectFiles some) {
        ProjectFiles given =
                of(stage.chapter())
                        .named(name ->
                                name.startsWith(PROTO)
                                        || GIVEN.contains(
                                                name.substring(name.lastIndexOf('/') + 1)));
        return ProjectFiles.read(starterFolder().resolve(JAVA), JAVA)
                .with(ProjectFiles.read(starterFolder().resolve(FILES), ""))
                .with(given)
                .named(isWrittenIn(stage))
                .with(some);
    }

    /// `files` with the answers of these stages in their places.
    ProjectFiles with(ProjectFiles files, List<Stage> stages) {
        ProjectFiles answered = files;
        for (int i = 0; i < stages.size(); i++) {
            Stage stage = stages.get(i);
            boolean isReplacedLater =
                    stages.stream()
                            .skip(i + 1L)
                            .anyMatch(later ->
                                    later.chapter().equals(stage.chapter())
                                            && later.writes().equals(stage.writes()));
            if (!isReplacedLater) {
                answered = answered.replacing(isWrittenIn(stage), of(stage));
            }
        }
        return answered;
    }

    private static ProjectFiles read(Path folder, String javaFolder) {
        ProjectFiles placed = ProjectFiles.readAll(folder.resolve(FILES), "");
        for (Map.Entry<String, String> file : ProjectFiles.read(folder, "").texts().entrySet()) {
            if (!file.getKey().startsWith(FILES + "/")) {
                String place = file.getKey().endsWith(".proto") ? PROTO : javaFolder;
                placed = placed.with(place + file.getKey(), file.getValue());
            }
        }
        return placed;
    }

    /// The full name of the test class of `stage`.
    String test(Stage stage) {
        Path tests = starterFolder().resolve(ProjectFiles.TESTS);
        return Chapter.javaFiles(tests).stream()
                .filter(file -> file.endsWith(stage.test() + ".java"))
                .map(file -> Chapter.name(tests, file).replace(".java", "").replace('/', '.'))
                .findFirst()
                .orElseThrow(() -> new StuckException("the starter has no " + stage.test()));
    }

    /// The folder of that test class in a project: `src/test/java/mylog/storage/`.
    String testFolder(Stage stage) {
        return ProjectFiles.TESTS + test(stage).replaceFirst("\\w+$", "").replace('.', '/');
    }
}
