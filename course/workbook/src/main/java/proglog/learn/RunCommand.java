package proglog.learn;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.launcher.Jvm;
import proglog.launcher.Machine;

/// `./learn run 3`: the `Main` of a chapter's package, in the project's folder.
record RunCommand(Project project, PrintStream out) {

    int run(Chapter chapter, List<String> arguments) {
        List<Stage> stages = project.route().road().of(chapter);
        include(stages);
        return run(stages, project.answers().packageFolder(chapter), arguments);
    }

    /// The `Main` of the stage's package, if it has a package of its own; else the chapter's.
    int run(Stage stage, List<String> arguments) {
        include(List.of(stage));
        String folder =
                stage.writes().stream()
                        .filter(place -> Files.exists(project.folder().resolve(place, "Main.java")))
                        .findFirst()
                        .orElseGet(() -> project.answers().packageFolder(stage.chapter()));
        List<String> words = new ArrayList<>(arguments);
        if (stage.isOfRaft()) { // these share one Main, which asks whose rules hold
            words.addFirst(stage.shortName());
        }
        return run(List.of(stage), folder, words);
    }

    private void include(List<Stage> stages) {
        if (project.missingStages().containsAll(stages)) {
            new ProjectUpdate(project, out).include(stages);
            new TestPlan(project).refresh();
        }
    }

    private int run(List<Stage> stages, String folder, List<String> arguments) {
        List<String> java = new ArrayList<>(layerFlags(stages.getFirst().chapter()));
        ClassPath classes = project.compiled(project.library(out), stages, out);
        java.addAll(List.of("-cp", classes.toString()));
        Chapter chapter = stages.getFirst().chapter();
        java.addAll(new Programs(project).of(chapter, folder, arguments));
        java.addAll(arguments);
        out.flush();
        Machine machine = Machine.here();
        return Jvm.of(machine, project.root())
                .plan()
                .and(java)
                .in(project.folder())
                .finish(machine, arguments);
    }

    // For `proglog.course.layers`: what the reader has finished up to this chapter, and the
    // certificates that `./proglog` would use.
    private List<String> layerFlags(Chapter chapter) {
        Route route = project.route();
        String finished =
                project.stages().stream()
                        .filter(stage -> stage.chapter().number() <= chapter.number())
                        .filter(stage -> !route.isOpen(stage))
                        .flatMap(stage ->
                                Stream.concat(stage.earlierInItsFiles().stream(), Stream.of(stage)))
                        .map(Stage::shortName)
                        .distinct()
                        .collect(Collectors.joining(","));
        String named = System.getenv().getOrDefault("PROGLOG_CERTS", "");
        Path certs = project.root().resolve(named.isEmpty() ? "certs" : named);
        return List.of("-Dproglog.course.finished=" + finished, "-Dproglog.course.certs=" + certs);
    }
}
