package proglog.learn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import proglog.learn.Expectation.Verdict;

/// That the stages of a chapter can be trusted. The starter fails each stage, and is named if it
/// blocks. An earlier answer passes its stage and those before it, and fails the next. Each mistake
/// fails with its words, and an answer of another design passes. So does the answer with only the
/// stages that it needs, and each [WorkedStep] of a lesson. The build itself runs the last answer.
/// On the roads, [Rules] ties the mistakes to the lesson.
///
/// This class compiles the trials, and a [ProofPlan] runs them. For one thread only.
public final class StageProof {

    /// How a line begins that tells of no fault, but of checks that this machine cannot run.
    public static final String UNCHECKED = "not checked: ";

    /// Where a chapter has the classes and the output of its trials.
    static final String TARGET = "target/stage-proof";

    private static final Pattern UNWRITTEN =
            Pattern.compile("throw new UnsupportedOperationException\\(\"stage [^\"]*\"\\);");
    private static final String BLOCKS =
            "{ new java.util.concurrent.Semaphore(0).acquireUninterruptibly(); $0 }";
    private static final String BLOCKED = ", in Semaphore.acquireUninterruptibly";

    private final Chapter chapter;
    private final List<Stage> stages;
    private final Answers answers;
    private final CourseLibrary library;
    private final ProjectCompiler compiler;
    private final ProjectFiles starter;
    private final ProjectFiles blank; // what the chapter has of the starter
    private final ClassPath below;
    private final boolean isThorough;
    private final List<String> problems = new ArrayList<>();
    private final List<Expectation> expected = new ArrayList<>();

    StageProof(Course course, ProjectCompiler compiler, Chapter chapter, boolean isThorough) {
        this.chapter = chapter;
        this.stages = chapter.stages();
        this.answers = new Answers(course);
        this.library = compiler.library();
        this.compiler = compiler;
        this.isThorough = isThorough;
        this.starter = answers.starter();
        this.blank = answers.blank(chapter);
        ProjectFiles earlier = answers.before(chapter);
        this.below = library.classPath().behind(compiler.compile(earlier, library.classPath()));
    }

    /// The numbers of all chapters.
    public static List<Integer> chapters(Path root) {
        return new Course(root, root).chapters().stream().map(Chapter::number).toList();
    }

    /// What is not as it should be with the first stage of a chapter; nothing if all is well. Of a
    /// later stage it compiles every variant, but runs only the starter and the first mistake.
    ///
    /// @param root the project, in which `course/stages` is built
    public static List<String> briefly(Path root, int number) {
        Course course = new Course(root, root);
        Chapter chapter = course.chapter(String.valueOf(number));
        List<Stage> stages = chapter.stages();
        if (stages.isEmpty()) {
            return List.of(chapter.name() + " has no stages");
        }
        CourseLibrary library = CourseLibrary.build(root, System.out);
        try (ProjectCompiler compiler = compiler(library, chapter)) {
            StageProof proof = new StageProof(course, compiler, chapter, false);
            stages.forEach(proof::plan);
            return proof.takePlan().run();
        }
    }

    static ProjectCompiler compiler(CourseLibrary library, Chapter chapter) {
        return ProjectCompiler.open(library, chapter.folder().resolve(TARGET));
    }

    /// What was planned since the last call.
    ProofPlan takePlan() {
        ProofPlan plan =
                new ProofPlan(library, below, List.copyOf(problems), List.copyOf(expected));
        problems.clear();
        expected.clear();
        return plan;
    }

    private boolean isWhole(Stage stage) {
        return isThorough || stage.equals(stages.getFirst());
    }

    /// Plans the whole proof of `stage`.
    void plan(Stage stage) {
        if (Hints.of(stage.hints()).hints().size() != Hints.EACH) {
            problems.add("%s has not %s hints".formatted(stage.name(), Hints.EACH));
        }
        int place = stages.indexOf(stage);
        Predicate<String> isOwn = answers.isWrittenIn(stage);
        ProjectFiles answer = answer(stage);
        expectRed("the starter", answer.replacing(isOwn, blank.named(isOwn)), stage, "");
        if (isWhole(stage)) {
            planStall(stage);
        }
        if (answers.isEarlier(stage)) {
            planEarlier(answer, place);
        }
        planOtherAnswers(stage);
        planWorkedSteps(stage);
        if (!stage.writes().isEmpty()) { // a reader's other files have only the starter's members
            ProjectFiles alone =
                    answers.with(
                            blank,
                            stages.subList(0, place + 1).stream()
                                    .filter(stage::sharesFilesWith)
                                    .toList());
            trial("the answer among starters", alone, stage);
        }
        if (isThorough) {
            planWithOnlyItsNeeds(stage);
        }
        trial("the model answer's score", answers.with(blank, stages), stage)
                .filter(_ -> isWhole(stage))
                .map(trial -> trial.tagged("score").with("-Dproglog.course.model=true"))
                .ifPresent(trial ->
                        expected.add(new Expectation(stage, trial, Verdict.GREEN_OR_EMPTY, "")));
        List<Mistake> mistakes = Mistake.of(library.root(), stage);
        CourseMap map = CourseMap.of(answers.course());
        if (!map.sideTrips().contains(map.place(stage).way())) {
            problems.addAll(new Rules(stage, mistakes).problems());
        }
        planMistakes(stage, mistakes); // last, because a mistake may leave busy threads behind
    }

    /// Plans that a starter whose methods block is red within half a minute, with their line. A
    /// test that the reader writes is left out, because it waits minutes for its containers.
    void planStall(Stage stage) {
        Predicate<String> isOwn =
                answers.isWrittenIn(stage).and(name -> !name.startsWith("src/test/"));
        ProjectFiles stalling =
                blank.named(isOwn).edited(text -> UNWRITTEN.matcher(text).replaceAll(BLOCKS));
        if (!stalling.unlike(blank).texts().isEmpty()) {
            trial("a starter that blocks", answer(stage).replacing(isOwn, stalling), stage)
                    .map(trial -> trial.with("-Dproglog.course.patience=3"))
                    .map(trial -> new Expectation(stage, trial, Verdict.STALLED, BLOCKED))
                    .ifPresent(expected::add);
        }
    }

    /// Plans only that the model answer, its worked steps and the other right answers are green.
    void planAnswers(Stage stage) {
        expectGreen("the answer", answer(stage), stage);
        planOtherAnswers(stage);
        planWorkedSteps(stage);
    }

    /// Plans only that these mistakes fail with their words.
    void planMistakes(Stage stage, List<Mistake> mistakes) {
        ProjectFiles answer = answer(stage);
        trial("the answer", answer, stage)
                .ifPresent(right -> {
                    for (Mistake mistake : mistakes) {
                        try {
                            ProjectFiles wrong = mistake.in(answer);
                            if (isWhole(stage) || mistake.equals(mistakes.getFirst())) {
                                Trial trial =
                                        changed(right, answer, wrong, stage)
                                                .called(called(mistake.name(), stage));
                                Verdict verdict =
                                        mistake.isOnlyWarnedOf() ? Verdict.WARNED : Verdict.RED;
                                expected.add(
                                        new Expectation(stage, trial, verdict, mistake.words()));
                            } else {
                                compiler.compile(
                                        wrong.unlike(answer), below.behind(right.variant()));
                            }
                        } catch (StuckException e) {
                            problems.add("%s: %s".formatted(mistake.name(), e.getMessage()));
                        }
                    }
                });
    }

    // Compiles only the changed files and those that name them, ahead of the answer's classes.
    private Trial changed(Trial right, ProjectFiles answer, ProjectFiles wrong, Stage stage) {
        ProjectFiles changed = wrong.unlike(answer);
        if (!changed.equals(changed.below(ProjectFiles.JAVA))) {
            return compiled(wrong, stage, below);
        }
        ProjectFiles affected =
                changed.texts().keySet().stream()
                        .map(name ->
                                wrong.below(ProjectFiles.JAVA)
                                        .having(name.replaceAll(".*/|\\.java", "")))
                        .reduce(changed, ProjectFiles::with);
        List<Path> classes =
                new ArrayList<>(compiler.compile(affected, below.behind(right.variant())));
        classes.addAll(right.variant());
        return right.on(classes);
    }

    private ProjectFiles answer(Stage stage) {
        return answers.with(blank, stages.subList(0, stages.indexOf(stage) + 1));
    }

    private void planOtherAnswers(Stage stage) {
        for (Path folder : otherAnswers(stage)) {
            ProjectFiles other = answers.flat(stage, folder);
            if (!other.texts().isEmpty()) {
                ProjectFiles files =
                        answer(stage)
                                .replacing(
                                        answers.isWrittenIn(stage),
                                        answers.completed(stage, other));
                expectIfWhole(
                        stage,
                        "the other answer " + folder.getFileName(),
                        files,
                        stage,
                        Optional.empty());
            }
        }
    }

    private void planWorkedSteps(Stage stage) {
        List<WorkedStep> steps = WorkedStep.of(stage);
        ProjectFiles files = answers.with(blank, stages.subList(0, stages.indexOf(stage)));
        for (int i = 0; i < steps.size(); i++) {
            String name = "step %s of %s".formatted(i + 1, stage.shortName());
            files = steps.get(i).after(files, answer(stage));
            Stage last = new StageNames(stages).required(steps.get(i).greenUpTo());
            for (Stage done : last.earlierInItsFiles()) {
                expectIfWhole(stage, name, files, done, Optional.empty());
            }
            expectIfWhole(stage, name, files, last, Optional.empty());
        }
    }

    // Every other stage has its starter, in earlier chapters too.
    private void planWithOnlyItsNeeds(Stage stage) {
        List<Stage> needed = CourseMap.of(answers.course()).withNeeds(List.of(stage));
        ProjectFiles files =
                answers.with(starter, needed)
                        .named(answers.isAfter(chapter).negate())
                        .named(name ->
                                !name.startsWith(ProjectFiles.TESTS)
                                        || needed.stream()
                                                .anyMatch(one ->
                                                        answers.isWrittenIn(one).test(name)));
        trial(
                        "the answer with only what the map says that it needs",
                        files,
                        stage,
                        library.classPath())
                .ifPresent(trial -> expect(stage, trial, Optional.empty()));
    }

    private void planEarlier(ProjectFiles answer, int place) {
        Stage stage = stages.get(place);
        String name = "the answer of " + stage.shortName();
        stages.subList(0, place + 1).stream()
                .filter(stage::sharesFilesWith)
                .forEach(done -> expectIfWhole(stage, name, answer, done, Optional.empty()));
        stages.stream()
                .skip(place + 1L)
                .filter(stage::sharesFilesWith)
                .findFirst()
                .ifPresent(next ->
                        expectIfWhole(
                                stage,
                                name,
                                answers.with(blank, stages.subList(0, stages.indexOf(next))),
                                next,
                                Optional.of("")));
    }

    // Folders called `8` or `8-actors`; for stages with a package of their own, `8v` or
    // `8v-actors`.
    private List<Path> otherAnswers(Stage stage) {
        List<String> names = new ArrayList<>();
        stages.stream().filter(stage::sharesFilesWith).forEach(other -> names.add(other.id()));
        if (stage.writes().stream()
                .noneMatch(place -> place.startsWith(ProjectFiles.JAVA) && place.endsWith("/"))) {
            names.add(String.valueOf(chapter.number()));
        }
        return Folders.list(library.folder().resolve("other-answers")).stream()
                .filter(folder ->
                        names.contains(String.valueOf(folder.getFileName()).split("-", -1)[0]))
                .toList();
    }

    private void expectGreen(String name, ProjectFiles files, Stage stage) {
        expect(name, files, stage, Optional.empty());
    }

    private void expectRed(String name, ProjectFiles files, Stage stage, String words) {
        expect(name, files, stage, Optional.of(words));
    }

    private void expect(String name, ProjectFiles files, Stage stage, Optional<String> words) {
        trial(name, files, stage).ifPresent(trial -> expect(stage, trial, words));
    }

    private void expect(Stage stage, Trial trial, Optional<String> words) {
        Verdict verdict = words.isPresent() ? Verdict.RED : Verdict.GREEN;
        expected.add(new Expectation(stage, trial, verdict, words.orElse("")));
    }

    // Unless the proof of the stage `planned` is whole, the files only have to compile.
    private void expectIfWhole(
            Stage planned, String name, ProjectFiles files, Stage stage, Optional<String> words) {
        trial(name, files, stage)
                .filter(_ -> isWhole(planned))
                .ifPresent(trial -> expect(stage, trial, words));
    }

    private Optional<Trial> trial(String name, ProjectFiles files, Stage stage) {
        return trial(name, files, stage, below);
    }

    // Nothing if the files do not compile.
    private Optional<Trial> trial(String name, ProjectFiles files, Stage stage, ClassPath base) {
        try {
            return Optional.of(compiled(files, stage, base).called(called(name, stage)));
        } catch (StuckException e) {
            problems.add("%s: %s".formatted(called(name, stage), e.getMessage()));
            return Optional.empty();
        }
    }

    private static String called(String name, Stage stage) {
        return "%s, in %s".formatted(name, stage.name());
    }

    private Trial compiled(ProjectFiles files, Stage stage, ClassPath base) {
        String folder = answers.testFolder(stage);
        Path project = compiler.target().resolve("files-" + files.fingerprint());
        if (!Files.exists(project) && !stage.writes().isEmpty()) {
            files.writeTo(project);
        }
        List<Path> classes =
                new ArrayList<>(compiler.compile(starter.below(folder).with(files), base));
        classes.add(project.resolve(ProjectFiles.RESOURCES));
        return Trial.of(List.of(stage), answers)
                .tagged("!optional")
                .with("-Dproglog.course.project=" + project)
                .on(classes);
    }
}
