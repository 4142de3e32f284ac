package proglog.learn;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// `./learn solution power-cut` and `solution 3`: where the model answer is; with `--take` it
/// replaces the stage's files in the reader's project. The reader's road and place stay.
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
        ProjectFiles answer = answers.of(stage);
        List<Stage> earlier =
                chapter.stages().stream()
                        .takeWhile(other ->
                                !other.sharesFilesWith(stage) || !answers.of(other).equals(answer))
                        .toList();
        Map<String, String> before = answers.with(answers.starter(), earlier).texts();
        answer.texts()
                .forEach((name, text) -> {
                    if (!text.equals(before.get(name))) {
                        out.printf("==== %s%n%s%n", name, text);
                    }
                });
        out.printf("these files are in %s%n", project.root().relativize(answers.folder(stage)));
        out.printf("./learn solution %s --take puts it into your project%n", stage.shortName());
        return 0;
    }

    /// The answers of `stages` in the place of the files that they are written in.
    int take(List<Stage> stages) {
        new ProjectUpdate(project.required(), out).include(stages);
        ProjectFiles own = project.files();
        ProjectFiles answered =
                Answers.withoutAnEarlyPod(project.answers().with(own, stages))
                        .with(borrowed(own, stages));
        Optional<Path> kept = project.replace(own.unlike(answered), answered.unlike(own));
        Route route = project.route();
        withEarlier(stages)
                .forEach(stage ->
                        route.rememberChecked(
                                stage,
                                stage.needsMore() ? Route.State.UNCHECKED : Route.State.GREEN));
        kept.ifPresent(folder ->
                out.printf("your previous files are saved in %s%n", project.shown(folder)));
        out.printf(
                "your project has the model %s stage %s now%n",
                stages.size() == 1 ? "answer of" : "answers up to",
                Stage.names(Stage.latest(stages)));
        return new StageProgress(project, out).next();
    }

    // A class that the reader wrote in an earlier stage, and that the taken stages only use.
    private ProjectFiles borrowed(ProjectFiles own, List<Stage> taken) {
        Answers answers = project.answers();
        List<Stage> owners =
                project.stages().stream().filter(stage -> stage.writes().isEmpty()).toList();
        List<Chapter> replaced =
                taken.stream().filter(owners::contains).map(Stage::chapter).toList();
        ProjectFiles written =
                owners.stream()
                        .filter(stage -> !replaced.contains(stage.chapter()))
                        .filter(stage ->
                                taken.stream()
                                        .anyMatch(one -> one.chapter().equals(stage.chapter())))
                        .map(stage -> own.named(answers.isWrittenIn(stage)))
                        .reduce(ProjectFiles.NONE, ProjectFiles::with)
                        .unlikeInCode(answers.starter());
        // The starter of an early release has other members, and names its stage by the code.
        return written.unlike(
                written.having("UnsupportedOperationException(\"stage 10a\")")
                        .named(name ->
                                taken.stream()
                                        .anyMatch(one -> answers.isWrittenIn(one).test(name))));
    }

    // The answer of a stage also answers the earlier stages in the same files.
    private static Stream<Stage> withEarlier(List<Stage> taken) {
        return taken.stream()
                .flatMap(stage ->
                        Stream.concat(stage.earlierInItsFiles().stream(), Stream.of(stage)))
                .distinct();
    }
}
