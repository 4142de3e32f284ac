package proglog.learn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// That the tasks of a chapter can be trusted: a blank one is red, a solved one is the reference,
/// whose tests the build runs, each mutant is caught by the test it names, and there are hints that
/// are not the solution. For one thread only.
///
/// The classes differ from trial to trial, the process is the same: a chapter takes seconds.
public final class Proof {

    private static final Duration PATIENCE = Duration.ofMinutes(15);
    private static final int LEAST_MUTANTS = 3;
    private static final int TELLING = 40; // a line as long as this would be the solution's

    private final Path root;
    private final Chapter chapter;
    private final List<Exercise> exercises; // parsed once
    private final Compilation compilation;
    private final Path classes;
    private final List<String> problems = new ArrayList<>();
    private final List<Trial> trials = new ArrayList<>();

    private Proof(Path root, Chapter chapter, Compilation compilation, Path classes) {
        this.root = root;
        this.chapter = chapter;
        this.exercises = chapter.exercises();
        this.compilation = compilation;
        this.classes = classes;
    }

    /// What is not as it should be with the tasks of a chapter; nothing if all is well.
    ///
    /// @param root the project, in which that chapter is built
    public static List<String> of(Path root, int number) {
        return of(root, new Course(root, root).chapter(String.valueOf(number)), _ -> true);
    }

    /// The same, but it runs the tests of only some tasks.
    static List<String> of(Path root, Chapter chapter, Predicate<TaskId> isAsked) {
        if (chapter.exercises().isEmpty()) {
            return List.of();
        }
        Path classes = chapter.folder().resolve("target/learn-proof");
        try (Compilation compilation = Compilation.on(chapter.classPath())) {
            return new Proof(root, chapter, compilation, Folders.emptied(classes))
                    .problems(isAsked);
        }
    }

    /// The numbers of the chapters that have hints, so that a reader may begin them.
    public static List<Integer> chapters(Path root) {
        return new Course(root, root)
                .chapters().stream()
                        .filter(chapter ->
                                Files.isDirectory(chapter.folder().resolve("tasks/hints")))
                        .map(Chapter::number)
                        .toList();
    }

    private List<String> problems(Predicate<TaskId> isAsked) {
        exercises.forEach(this::look);
        starterCompiles();
        solvedIsTheReference();
        exercises.stream().filter(one -> isAsked.test(one.task())).forEach(this::expectRed);
        List<Mutant> mutants = Mutant.of(chapter);
        if (mutants.size() < LEAST_MUTANTS) {
            problems.add(
                    "%s has %s of at least %s mutants"
                            .formatted(chapter.name(), mutants.size(), LEAST_MUTANTS));
        }
        mutants.stream().filter(one -> isAsked.test(one.task())).forEach(this::expectCaught);
        judge();
        return List.copyOf(problems);
    }

    private void look(Exercise exercise) {
        if (exercise.tests().isEmpty()) {
            problems.add("task %s has no test".formatted(exercise.task()));
        }
        if (exercise.section().title().isEmpty()) {
            problems.add("no page has a heading for task " + exercise.task());
        }
        List<String> hints = Hints.of(exercise.hints()).hints();
        if (hints.size() != Hints.EACH || hints.stream().anyMatch(String::isBlank)) {
            problems.add(
                    "task %s has %s of %s hints"
                            .formatted(exercise.task(), hints.size(), Hints.EACH));
        }
        for (Part part : exercise.parts()) {
            part.solution()
                    .lines()
                    .map(String::strip)
                    .filter(line -> line.length() > TELLING)
                    .filter(line -> String.join("\n", hints).contains(line))
                    .forEach(line ->
                            problems.add(
                                    "a hint for %s tells the solution: %s"
                                            .formatted(exercise.task(), line)));
        }
    }

    private void starterCompiles() {
        Map<String, String> starters = StartChapterCommand.starters(chapter);
        compile("starter", starters, "-g");
    }

    // But for the lines that they are on.
    private void solvedIsTheReference() {
        Map<String, String> solved = new TreeMap<>();
        Map<String, String> reference = new TreeMap<>();
        for (Source file : chapter.references()) {
            solved.put(file.name(), Blank.starter(file, Set.of()));
            reference.put(file.name(), file.text());
        }
        Optional<Path> one = compile("solved", solved, "-g:none");
        Optional<Path> other = compile("reference", reference, "-g:none");
        if (one.isPresent() && other.isPresent()) {
            Folders.difference(one.get(), other.get())
                    .ifPresent(file -> problems.add("solved, %s is another".formatted(file)));
        }
    }

    // As the reader's: the file with this task blank, the others played by the reference.
    private void expectRed(Exercise exercise) {
        Map<String, String> texts = new TreeMap<>();
        for (Source file : exercise.files()) {
            texts.put(file.name(), Blank.starter(file, Set.of(exercise.task())));
        }
        expectRed("blank " + exercise.task(), texts, Trial.of(exercise));
    }

    private void expectCaught(Mutant mutant) {
        Part part = mutant.part(exercises);
        String text = part.file().with(Map.of(part.method(), mutant.body()));
        expectRed(
                "mutant " + mutant.name(), Map.of(part.file().name(), text), mutant.trial(chapter));
    }

    private void expectRed(String name, Map<String, String> texts, Trial trial) {
        compile(name, texts, "-g")
                .ifPresent(folder ->
                        trials.add(
                                trial.failingOn(folder)
                                        .with("-Dproglog.sim.unshrunk=true")
                                        .called(name)));
    }

    private Optional<Path> compile(String name, Map<String, String> texts, String debug) {
        Path folder = classes.resolve(name.replace(' ', '-'));
        Optional<CompileError> error = compilation.compile(texts, folder, debug);
        error.ifPresent(first ->
                problems.add("%s does not compile: %s".formatted(name, first.inOneLine())));
        return error.isPresent() ? Optional.empty() : Optional.of(folder);
    }

    private void judge() {
        TestProcess.Outcome outcome =
                new TestProcess(
                                root,
                                chapter,
                                chapter.classPath(),
                                classes.resolve("run"),
                                PATIENCE)
                        .run(trials);
        outcome.hung().ifPresent(test -> problems.add("%s did not end".formatted(test)));
        Map<String, List<Result>> byTrial =
                outcome.results().stream().collect(Collectors.groupingBy(Result::trial));
        for (Trial trial : trials) {
            List<Result> results = byTrial.getOrDefault(trial.name(), List.of());
            if (results.stream().allMatch(Result::isOk)) {
                problems.add(
                        "%s: not as it should be: nothing is red, of %s"
                                .formatted(trial.name(), results.size()));
            }
        }
    }
}
