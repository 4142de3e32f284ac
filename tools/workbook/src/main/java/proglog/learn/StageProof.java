package proglog.learn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// That the stages of a chapter can be trusted. The starter fails each stage. An earlier answer
/// passes its stage and those before it, and fails the next. Each mistake fails with its words, and
/// an answer of another design passes. So does the answer with only the stages that it needs. The
/// build itself runs the last answer. For one thread only.
public final class StageProof {

    /// How a line begins that tells of no fault, but of checks that this machine cannot run.
    public static final String UNCHECKED = "not checked: ";

    private static final Duration PATIENCE = Duration.ofMinutes(30);

    // Of a failure. A terminal wraps a long sentence by itself.
    private static final int MOST_LINES = 70;
    private static final int MOST_COLUMNS = 400;

    /// What a trial should end with: green, or a failure that has these words.
    private record Expected(Stage stage, Trial trial, Optional<String> words) {}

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
    private final List<Expected> expected = new ArrayList<>();
    private final List<Expected> scored = new ArrayList<>(); // most stages have no such check

    private StageProof(
            Course course, ProjectCompiler compiler, Chapter chapter, boolean isThorough) {
        this.chapter = chapter;
        this.stages = chapter.stages();
        this.answers = new Answers(course);
        this.library = compiler.library();
        this.compiler = compiler;
        this.isThorough = isThorough;
        this.starter = answers.starter();
        this.blank =
                stages.stream()
                        .filter(stage -> stage.task().isEmpty())
                        .map(stage -> starter.named(answers.isWrittenIn(stage)))
                        .reduce(ProjectFiles.NONE, ProjectFiles::with);
        ProjectFiles earlier = answers.before(chapter);
        this.below = library.classPath().behind(compiler.compile(earlier, library.classPath()));
    }

    /// What is not as it should be with the stages of a chapter; nothing if all is well.
    ///
    /// @param root the project, in which `tools/course` is built
    public static List<String> of(Path root, int number) {
        return of(root, number, true);
    }

    /// The same for the chapter's first stage. Of a later stage it compiles every variant, but runs
    /// only the starter and the first mistake.
    public static List<String> briefly(Path root, int number) {
        return of(root, number, false);
    }

    private static List<String> of(Path root, int number, boolean isThorough) {
        Course course = new Course(root, root);
        Chapter chapter = course.chapter(String.valueOf(number));
        List<Stage> stages = chapter.stages();
        return stages.isEmpty()
                ? List.of(chapter.name() + " has no stages")
                : of(course, CourseLibrary.build(root, System.out), stages, isThorough);
    }

    /// The same for some stages of one chapter.
    static List<String> of(
            Course course, CourseLibrary library, List<Stage> some, boolean isThorough) {
        Chapter chapter = some.getFirst().chapter();
        Path target = chapter.folder().resolve("target/stage-proof");
        try (ProjectCompiler compiler = ProjectCompiler.open(library, target)) {
            StageProof proof = new StageProof(course, compiler, chapter, isThorough);
            some.forEach(proof::plan);
            proof.judge(false);
            proof.judge(true);
            return proof.problems.stream().distinct().toList();
        }
    }

    private boolean isWhole(Stage stage) {
        return isThorough || stage.equals(stages.getFirst());
    }

    private void plan(Stage stage) {
        if (Hints.of(stage.hints()).hints().size() != Hints.EACH) {
            problems.add("%s has not %s hints".formatted(stage.name(), Hints.EACH));
        }
        int place = stages.indexOf(stage);
        if (stage.task().isPresent()) {
            expectRed(
                    "a blank",
                    answers.raft(chapter, stages.subList(place, stages.size())),
                    stage,
                    "");
            expectGreen(
                    "the answer",
                    answers.raft(chapter, stages.subList(place + 1, stages.size())),
                    stage);
            return;
        }
        Predicate<String> isOwn = answers.isWrittenIn(stage);
        ProjectFiles answer = answers.with(blank, stages.subList(0, place + 1));
        expectRed("the starter", answer.replacing(isOwn, blank.named(isOwn)), stage, "");
        List<Mistake> mistakes = Mistake.of(library.root(), stage);
        for (Mistake mistake : mistakes) {
            if (isWhole(stage) || mistake.equals(mistakes.getFirst())) {
                expectRed(mistake.name(), mistake.in(answer), stage, mistake.words());
            } else {
                requireCompiles(mistake, answer, stage);
            }
        }
        if (answers.ownFolder(stage).isPresent()) {
            planEarlier(answer, place);
        }
        for (Path folder : otherAnswers(stage)) {
            ProjectFiles other = answers.flat(stage, folder);
            if (!other.texts().isEmpty()) {
                ProjectFiles files = answer.replacing(isOwn, answers.completed(stage, other));
                expectIfWhole(
                        stage,
                        "the other answer " + folder.getFileName(),
                        files,
                        stage,
                        Optional.empty());
            }
        }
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
                .ifPresent(trial -> scored.add(new Expected(stage, trial, Optional.empty())));
    }

    // Every other stage has its starter, in earlier chapters too.
    private void planWithOnlyItsNeeds(Stage stage) {
        List<Stage> needed = CourseMap.of(answers.course()).withNeeds(List.of(stage));
        ProjectFiles files =
                answers.with(starter, needed)
                        .named(answers.isAfter(chapter).negate())
                        .named(name -> !name.startsWith(ProjectFiles.RAFT))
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
                .map(trial -> trial.with(Route.flag(true)))
                .ifPresent(trial -> expected.add(new Expected(stage, trial, Optional.empty())));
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
        trial(name, files, stage)
                .ifPresent(trial -> expected.add(new Expected(stage, trial, words)));
    }

    // Unless the proof of the stage `planned` is whole, the files only have to compile.
    private void expectIfWhole(
            Stage planned, String name, ProjectFiles files, Stage stage, Optional<String> words) {
        trial(name, files, stage)
                .filter(_ -> isWhole(planned))
                .ifPresent(trial -> expected.add(new Expected(stage, trial, words)));
    }

    // Compiles only the files that the mistake changes.
    private void requireCompiles(Mistake mistake, ProjectFiles answer, Stage stage) {
        ProjectFiles wrong = mistake.in(answer);
        ProjectFiles changed =
                wrong.named(
                        name -> !Objects.equals(wrong.texts().get(name), answer.texts().get(name)));
        try {
            trial("the answer", answer, stage)
                    .ifPresent(right -> compiler.compile(changed, below.behind(right.variant())));
        } catch (StuckException e) {
            problems.add("%s: %s".formatted(mistake.name(), e.getMessage()));
        }
    }

    private Optional<Trial> trial(String name, ProjectFiles files, Stage stage) {
        return trial(name, files, stage, below);
    }

    // Nothing if the files do not compile.
    private Optional<Trial> trial(String name, ProjectFiles files, Stage stage, ClassPath base) {
        String test = answers.test(stage);
        String folder = ProjectFiles.TESTS + test.replaceFirst("\\w+$", "").replace('.', '/');
        String called = "%s, in stage %s".formatted(name, stage.shortName());
        Path project = compiler.target().resolve("files-" + files.fingerprint());
        if (!Files.exists(project) && !stage.writes().isEmpty()) {
            files.writeTo(project);
        }
        try {
            List<Path> classes =
                    new ArrayList<>(compiler.compile(starter.below(folder).with(files), base));
            classes.add(project.resolve(ProjectFiles.RESOURCES));
            return Optional.of(
                    Trial.ofStages(List.of(test))
                            .tagged("!optional")
                            .with("-Dproglog.course.project=" + project)
                            .on(classes)
                            .called(called));
        } catch (StuckException e) {
            problems.add("%s: %s".formatted(called, e.getMessage()));
            return Optional.empty();
        }
    }

    // A variant of Raft needs the chapter's classes loaded anew, which the runner does for the
    // chapter that it runs in.
    private void judge(boolean ofRaft) {
        List<Expected> some =
                Stream.concat(expected.stream(), scored.stream())
                        .filter(one -> one.stage().task().isPresent() == ofRaft)
                        .toList();
        if (some.isEmpty()) {
            return;
        }
        Path notes = compiler.target().resolve("run");
        TestProcess.Outcome outcome =
                TestProcess.ofStages(
                                library, ofRaft ? chapter.folder() : notes, below, notes, PATIENCE)
                        .run(some.stream().map(Expected::trial).toList());
        outcome.hung().ifPresent(test -> problems.add("%s did not end".formatted(test)));
        some.forEach(one -> judge(one, outcome.of(one.trial())));
    }

    private void judge(Expected one, TestProcess.Outcome outcome) {
        Findings findings = new Findings(one.stage(), outcome);
        if (findings.state() == Route.State.UNCHECKED) {
            problems.add(
                    UNCHECKED + one.stage().name() + ":\n" + String.join("\n", findings.remarks()));
            return;
        }
        if (scored.contains(one) && outcome.results().isEmpty()) {
            return;
        }
        String said = findings.isGreen() ? "green" : String.join("\n", findings.firstFailure());
        if (one.words().isEmpty() && !findings.isGreen()) {
            problems.add("%s should be green:\n%s".formatted(one.trial().name(), said));
        }
        boolean isMistake = one.words().filter(words -> !words.isEmpty()).isPresent();
        if (isMistake && !isShort(said)) {
            problems.add(
                    "%s should fail in at most %s lines of %s characters:\n%s"
                            .formatted(one.trial().name(), MOST_LINES, MOST_COLUMNS, said));
        }
        boolean isRed = outcome.results().stream().anyMatch(result -> !result.isOk());
        one.words()
                .filter(words -> !isRed || !said.contains(words))
                .ifPresent(words ->
                        problems.add(
                                "%s should fail%s:\n%s"
                                        .formatted(
                                                one.trial().name(),
                                                words.isEmpty() ? "" : " with '" + words + "'",
                                                said)));
    }

    private static boolean isShort(String failure) {
        return failure.lines().count() <= MOST_LINES
                && failure.lines().allMatch(line -> line.length() <= MOST_COLUMNS);
    }
}
