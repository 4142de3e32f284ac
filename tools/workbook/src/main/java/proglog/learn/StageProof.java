package proglog.learn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// That the stages of a chapter can be trusted. The starter fails each stage. An earlier answer
/// passes its stage and those before it, and fails the next. Each mistake fails with its words, and
/// an answer of another design passes. The build itself runs the last answer. For one thread only.
public final class StageProof {

    private static final Duration PATIENCE = Duration.ofMinutes(20);

    /// What a trial should end with: green, or a failure that has these words.
    private record Expected(Stage stage, Trial trial, Optional<String> words) {}

    private final Chapter chapter;
    private final List<Stage> stages;
    private final Answers answers;
    private final CourseLibrary library;
    private final ProjectCompiler compiler;
    private final ProjectFiles starter;
    private final ClassPath below;
    private final List<String> problems = new ArrayList<>();
    private final List<Expected> expected = new ArrayList<>();

    private StageProof(Course course, Chapter chapter) {
        this.chapter = chapter;
        this.stages = Stage.of(chapter);
        this.answers = new Answers(course);
        this.library = new CourseLibrary(course.root());
        this.compiler =
                new ProjectCompiler(library, chapter.folder().resolve("target/stage-proof"));
        this.starter = answers.starter();
        ProjectFiles earlier = ProjectFiles.NONE;
        for (Chapter other : course.chapters()) {
            if (other.number() < chapter.number()) {
                earlier = earlier.with(answers.of(other));
            }
        }
        this.below = library.classPath().behind(compiler.compile(earlier, library.classPath()));
    }

    /// What is not as it should be with the stages of a chapter; nothing if all is well.
    ///
    /// @param root the project, in which `tools/course` is built
    public static List<String> of(Path root, int number) {
        Course course = new Course(root, root);
        Chapter chapter = course.chapter(String.valueOf(number));
        List<Stage> stages = Stage.of(chapter);
        return stages.isEmpty()
                ? List.of(chapter.name() + " has no stages")
                : of(course, chapter, stages);
    }

    /// The same for some of its stages.
    static List<String> of(Course course, Chapter chapter, List<Stage> some) {
        StageProof proof = new StageProof(course, chapter);
        some.forEach(proof::plan);
        proof.judge(false);
        proof.judge(true);
        return List.copyOf(proof.problems);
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
        expectRed("the starter", answers.partOf(chapter, starter), stage, "");
        if (answers.ownFolder(stage).isPresent()) {
            String name = "the answer of " + stage.id();
            stages.subList(0, place + 1).stream()
                    .filter(done -> done.task().isEmpty())
                    .forEach(done -> expectGreen(name, answers.of(stage), done));
            expectRed(name, answers.of(stage), stages.get(place + 1), "");
        }
        for (Mistake mistake : Mistake.of(library.root(), stage)) {
            expectRed(mistake.name(), mistake.in(answers.of(stage)), stage, mistake.words());
        }
        Path other = library.folder().resolve("other-answers/" + chapter.number());
        if (Files.isDirectory(other)) {
            expectGreen("the other answer", answers.flat(chapter, other), stage);
        }
    }

    private void expectGreen(String name, ProjectFiles files, Stage stage) {
        expect(name, files, stage, Optional.empty());
    }

    private void expectRed(String name, ProjectFiles files, Stage stage, String words) {
        expect(name, files, stage, Optional.of(words));
    }

    private void expect(String name, ProjectFiles files, Stage stage, Optional<String> words) {
        String test = answers.test(stage);
        String folder = ProjectFiles.TESTS + test.replaceFirst("\\w+$", "").replace('.', '/');
        String called = "%s, in stage %s".formatted(name, stage.id());
        try {
            List<Path> classes = compiler.compile(files.with(starter.below(folder)), below);
            Trial trial = Trial.ofStages(List.of(test)).on(classes).called(called);
            expected.add(new Expected(stage, trial, words));
        } catch (StuckException e) {
            problems.add("%s: %s".formatted(called, e.getMessage()));
        }
    }

    // A variant of Raft needs the chapter's classes loaded anew, which the runner does for the
    // chapter that it runs in.
    private void judge(boolean ofRaft) {
        List<Expected> some =
                expected.stream().filter(one -> one.stage().task().isPresent() == ofRaft).toList();
        if (some.isEmpty()) {
            return;
        }
        Path notes = compiler.target().resolve("run");
        TestProcess.Outcome outcome =
                TestProcess.ofStages(
                                library.root(),
                                ofRaft ? chapter.folder() : notes,
                                below,
                                notes,
                                PATIENCE)
                        .run(some.stream().map(Expected::trial).toList());
        outcome.hung().ifPresent(test -> problems.add("%s did not end".formatted(test)));
        some.forEach(one -> judge(one, outcome.of(one.trial())));
    }

    private void judge(Expected one, TestProcess.Outcome outcome) {
        Findings findings = new Findings(one.stage(), outcome);
        String said = findings.isGreen() ? "green" : String.join("\n", findings.firstFailure());
        if (one.words().isEmpty() && !findings.isGreen()) {
            problems.add("%s should be green:\n%s".formatted(one.trial().name(), said));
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
}
