package proglog.learn;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// `./learn new` and `./learn update`: makes the reader's own project, or adds to it what is
/// missing.
record NewCommand(Workbook workbook, PrintStream out) {

    int run(Optional<String> place) {
        Project project =
                place.map(name -> new Project(workbook, Path.of(name).toAbsolutePath().normalize()))
                        .orElseGet(() -> Project.of(workbook));
        boolean existed = project.exists();
        requireRoom(project);
        CourseLibrary.copied(project.root(), out).install(out);
        Path shown = project.shown(project.folder());
        if (existed) {
            new ProjectUpdate(project, out).update();
        } else {
            new ProjectUpdate(project, out).create();
            out.printf("%s is your project: open that directory in your IDE%n", shown);
        }
        place.ifPresent(_ -> workbook.progress().put(Project.PLACE, shown.toString()));
        return new StageProgress(project, out).next();
    }

    private static void requireRoom(Project project) {
        Path folder = project.folder();
        if (!Files.exists(folder) || Files.isDirectory(folder.resolve("src/main/java/mylog"))) {
            return;
        }
        try (Stream<Path> entries = Files.list(folder)) {
            if (entries.anyMatch(entry -> !entry.endsWith(".git"))) {
                throw new StuckException(
                        "%s has other files; name a new directory: ./learn new <directory>"
                                .formatted(project.shown(folder)));
            }
        } catch (IOException e) {
            throw new StuckException("%s is not a readable directory".formatted(folder), e);
        }
    }
}
