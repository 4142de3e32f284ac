package proglog.learn;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `./learn solution 3b` and `solution 3`: where the model answer is; with `--take` it replaces the
/// chapter's package in the reader's project.
record AnswerCommand(Project project, PrintStream out) {

    /// Prints what one stage changes; for several, says where their chapters' answers are.
    int show(List<Stage> stages) {
        if (stages.size() == 1) {
            return show(stages.getFirst());
        }
        stages.stream()
                .map(Stage::chapter)
                .distinct()
                .forEach(chapter ->
                        out.printf(
                                "the model answer of chapter %s is in %s/answer%n",
                                chapter.number(), chapter.name()));
        out.println("--take puts it into your project");
        return 0;
    }

    private int show(Stage stage) {
        Answers answers = project.answers();
        Chapter chapter = stage.chapter();
        if (stage.task().isPresent()) {
            for (Part part : chapter.exercise(stage.task().get()).parts()) {
                out.printf("==== %s%n", part.file().name());
                part.file().lines(part.method()).forEach(out::println);
            }
        } else {
            Path folder = answers.folder(stage);
            Map<String, String> before =
                    Stage.of(chapter).stream()
                            .takeWhile(earlier -> !answers.folder(earlier).equals(folder))
                            .reduce((_, last) -> last)
                            .map(answers::of)
                            .orElseGet(answers::starter)
                            .texts();
            answers.of(stage)
                    .texts()
                    .forEach((name, text) -> {
                        if (!text.equals(before.get(name))) {
                            out.printf("==== %s%n%s%n", name, text);
                        }
                    });
            out.printf("all of its files are in %s%n", project.library().root().relativize(folder));
        }
        out.printf("./learn solution %s --take puts it into your project%n", stage.id());
        return 0;
    }

    /// The answer of the last of `stages`, for each chapter among them, and their parts of Raft.
    int take(List<Stage> stages) {
        ProjectFiles own = project.required().files();
        ProjectFiles replaced = ProjectFiles.NONE;
        ProjectFiles taken = ProjectFiles.NONE;
        for (Stage stage : stages) {
            if (stage.task().isPresent()) {
                ProjectFiles solved =
                        solved(stage.chapter().exercise(stage.task().get()), own.with(taken));
                replaced = replaced.with(own.named(solved.texts()::containsKey));
                taken = taken.with(solved);
            } else if (isLastOfItsChapter(stage, stages)) {
                replaced = replaced.with(project.answers().partOf(stage.chapter(), own));
                taken = taken.with(project.answers().of(stage));
            }
        }
        Optional<Path> kept = project.replace(replaced, taken);
        ProjectFiles now = project.files();
        // A part of Raft may still fail by a mistake in another part.
        stages.stream()
                .filter(stage -> stage.task().isEmpty() || stages.size() > 1)
                .forEach(stage -> project.remember(stage, now, true));
        project.goTo(stages.getLast().chapter());
        kept.ifPresent(folder -> out.printf("what you had is kept in %s%n", project.shown(folder)));
        out.printf("your project has the model answer of %s now%n", stages.getLast().name());
        return new StageProgress(project, out).next();
    }

    private static boolean isLastOfItsChapter(Stage stage, List<Stage> stages) {
        return stages.reversed().stream()
                .filter(other -> other.chapter().equals(stage.chapter()))
                .findFirst()
                .equals(Optional.of(stage));
    }

    // Only the methods of this task: the reader's others stay.
    private static ProjectFiles solved(Exercise exercise, ProjectFiles files) {
        ProjectFiles solved = ProjectFiles.NONE;
        for (Source reference : exercise.files()) {
            String name = ProjectFiles.JAVA + reference.name();
            String text = files.texts().getOrDefault(name, Blank.starter(reference));
            Source own = Source.parse(reference.name(), text);
            Map<Method, String> bodies = SolutionCommand.solutions(exercise, reference, own);
            solved = solved.with(name, new BodyInserter(own, reference).with(bodies));
        }
        return solved;
    }
}
