package proglog.learn;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A chapter: the reference, and the place of the reader's own classes. It reads its lessons once.
/// For many threads.
final class Chapter implements Comparable<Chapter> {

    private static final String RUNS_THE_BROKER = "ch10-deploy";
    private static final String TESTS = "src/test/java";
    private static final String TASK = "@Task(";

    private final int number;
    private final Path root;
    private final Path folder;
    private final Path desk;
    private List<Stage> stages = List.of();

    /// @param folder the chapter's, in the project `root`
    /// @param desk the folder that `mine` is in
    Chapter(int number, Path root, Path folder, Path desk) {
        this.number = number;
        this.root = root;
        this.folder = folder;
        this.desk = desk;
    }

    int number() {
        return number;
    }

    Path root() {
        return root;
    }

    Path folder() {
        return folder;
    }

    Path desk() {
        return desk;
    }

    /// Its stages in order.
    synchronized List<Stage> stages() {
        if (stages.isEmpty()) {
            stages = Stage.read(this);
        }
        return stages;
    }

    /// Its directory, `ch03-storage` or `broker/lesson`.
    String name() {
        return name(root, folder);
    }

    /// Whether it is a module, with a reference and tasks, and not only a lesson.
    boolean isModule() {
        return Files.exists(folder.resolve("pom.xml"));
    }

    boolean followsTheExam() {
        return number >= Course.LAST_PART;
    }

    /// The modules that have its tasks: its own, and for chapter 10 those of the broker.
    List<Path> modules() {
        if (!name().equals(RUNS_THE_BROKER)) {
            return List.of(folder);
        }
        Stream<Path> broker =
                Folders.list(folder.resolveSibling("broker")).stream()
                        .filter(module -> Files.exists(module.resolve("pom.xml")));
        return Stream.concat(Stream.of(folder), broker).toList();
    }

    // A chapter has its tasks in its core, and the broker has them with their subjects.
    private List<Path> sources(Path module) {
        Path main = module.resolve("src/main");
        return module.equals(folder) ? List.of(main.resolve("java")) : Folders.list(main);
    }

    /// The words of its README's title: `bytes that survive`.
    String title() {
        return read(folder.resolve(Section.README))
                .lines()
                .limit(1)
                .filter(line -> line.matches("# (Chapter \\d+|The last part):.*"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(name());
    }

    /// The pages that may have stages, from its folder: its README, and those of its directories.
    List<String> pages() {
        return Stream.concat(Stream.of(folder), Folders.list(folder).stream())
                .map(place -> place.resolve(Section.README))
                .filter(Files::exists)
                .map(page -> name(folder, page))
                .toList();
    }

    /// The pages of its road in order: its README, and those of its directories `2-…`, `3-…`.
    List<String> road() {
        return pages().stream()
                .filter(page -> page.equals(Section.README) || page.matches("\\d-.*"))
                .toList();
    }

    /// What its tests run on.
    ClassPath classPath() {
        return modules().stream().map(ClassPath::of).reduce(ClassPath::and).orElseThrow();
    }

    /// The full names of the test classes that have `tag`, or a method with it.
    List<String> testsTagged(String tag) {
        return modules().stream()
                .flatMap(module ->
                        having(module.resolve(TESTS), "@Tag(\"" + tag + "\")").keySet().stream())
                .map(name -> name.replace(".java", "").replace('/', '.'))
                .toList();
    }

    // The texts with these words, by their names below `sources`.
    private static Map<String, String> having(Path sources, String words) {
        return ProjectFiles.read(sources, "").having(words).texts();
    }

    Path mine() {
        return desk.resolve("mine");
    }

    /// What a reader calls a file of theirs: `ch03-storage/mine/proglog/storage/Store.java`.
    String called(String file) {
        return name() + "/mine/" + file;
    }

    /// Its tasks in order.
    List<Exercise> exercises() {
        Map<TaskId, List<Part>> parts = new TreeMap<>();
        for (Source file : references()) {
            for (Method method : file.tasks()) {
                parts.computeIfAbsent(method.task().orElseThrow(), _ -> new ArrayList<>())
                        .add(new Part(file, method));
            }
        }
        return parts.entrySet().stream()
                .map(entry -> new Exercise(entry.getKey(), this, List.copyOf(entry.getValue())))
                .toList();
    }

    Exercise exercise(TaskId task) {
        List<Exercise> all = exercises();
        return all.stream()
                .filter(one -> one.task().equals(task))
                .findFirst()
                .orElseThrow(() -> new StuckException(missing(task, all)));
    }

    private String missing(TaskId task, List<Exercise> all) {
        return MergedTask.of(task)
                .map(merged ->
                        "task %s is part of task %s now: ./learn check %s"
                                .formatted(task, merged.now(), merged.now()))
                .orElseGet(() ->
                        "there is no task %s; chapter %s has %s"
                                .formatted(task, number, names(all)));
    }

    private static String names(List<Exercise> all) {
        return all.isEmpty()
                ? "none"
                : all.stream().map(one -> one.task().toString()).collect(Collectors.joining(", "));
    }

    /// The reference's files that have something to write in them, by name.
    List<Source> references() {
        List<Source> references = new ArrayList<>();
        for (Path module : modules()) {
            for (Path sources : sources(module)) {
                having(sources, TASK)
                        .forEach((name, text) -> references.add(Source.parse(name, text)));
            }
        }
        return references;
    }

    /// The reference's file of this name, with or without tasks.
    Optional<Source> source(String name) {
        return modules().stream()
                .flatMap(module -> Folders.list(module.resolve("src/main")).stream())
                .map(sources -> sources.resolve(name))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(file -> Source.parse(name, read(file)));
    }

    static List<Path> javaFiles(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(file -> file.toString().endsWith(".java")).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String name(Path folder, Path file) {
        return folder.relativize(file).toString().replace('\\', '/');
    }

    static String read(Path file) {
        try {
            return Files.readString(file).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new StuckException("cannot read %s: %s".formatted(file, e), e);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Chapter chapter && folder.equals(chapter.folder);
    }

    @Override
    public int hashCode() {
        return folder.hashCode();
    }

    @Override
    public int compareTo(Chapter other) {
        return Integer.compare(number, other.number);
    }
}
