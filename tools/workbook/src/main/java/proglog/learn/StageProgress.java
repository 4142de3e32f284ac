package proglog.learn;

import java.io.PrintStream;
import java.util.List;

/// How far the reader's project is, and which stage is next.
record StageProgress(Project project, PrintStream out) {

    int status() {
        ProjectFiles files = project.files();
        for (Chapter chapter : project.workbook().course().chapters()) {
            List<Stage> stages = Stage.of(chapter);
            StringBuilder bar = new StringBuilder();
            for (Stage stage : stages) {
                bar.append(
                        switch (project.state(stage, files)) {
                            case GREEN -> '#';
                            case CHANGED -> '?';
                            case WRITTEN, BLANK -> '.';
                        });
            }
            long green = bar.chars().filter(mark -> mark == '#').count();
            out.printf("  %-18s [%-9s] %s of %s%n", chapter.name(), bar, green, stages.size());
        }
        out.println("  stages:   # green   ? was green, and the code has changed   . to do");
        return next();
    }

    int next() {
        if (!project.exists()) {
            out.println("next: ./learn new makes your project; then read ch01-http-log/README.md");
            return 0;
        }
        ProjectFiles files = project.files();
        List<Stage> open = project.open();
        if (!open.isEmpty() && !open.contains(project.stages().getLast())) {
            out.println("your cluster is complete: ./learn run 10 starts it. For more:");
        }
        open.stream()
                .filter(stage -> project.state(stage, files) == Workbook.State.BLANK)
                .findFirst()
                .ifPresentOrElse(
                        this::announce,
                        () ->
                                out.println(
                                        open.isEmpty()
                                                ? "every stage is green: ./learn run 10 starts your"
                                                        + " cluster"
                                                : "next: ./learn check, for some code has changed"
                                                        + " since it was green"));
        return 0;
    }

    private void announce(Stage stage) {
        String folder =
                stage.task().isPresent()
                        ? ProjectFiles.RAFT
                        : project.answers().packageFolder(stage.chapter());
        out.printf("next: %s, %s%n", stage.name(), stage.section().title());
        out.printf("  read   %s/%s%n", stage.chapter().name(), stage.section().page());
        out.printf("  write  in %s%n", project.shown(project.folder().resolve(folder)));
        out.printf("  check  ./learn check %s%n", stage.id());
    }
}
