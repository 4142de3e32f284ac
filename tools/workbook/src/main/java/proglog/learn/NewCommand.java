package proglog.learn;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// `./learn new`: the reader's own project. In one that exists, it adds the files that are missing
/// and changes no other.
record NewCommand(Workbook workbook, PrintStream out) {

    private static final List<String> WRAPPER =
            List.of("mvnw", "mvnw.cmd", ".mvn/wrapper/maven-wrapper.properties");
    private static final List<String> GIVEN =
            List.of("README.md", ".gitignore", ".vscode/settings.json", "pom.xml");

    int run(Optional<String> place) {
        Project project =
                place.map(name -> new Project(workbook, Path.of(name).toAbsolutePath().normalize()))
                        .orElseGet(() -> Project.of(workbook));
        boolean existed = project.exists();
        requireRoom(project);
        new Build(workbook.course().root(), out).ensure(CourseLibrary.MODULE);
        project.library().install();
        int added = addMissingFiles(project);
        Path shown = project.shown(project.folder());
        place.ifPresent(_ -> workbook.progress().put(Project.PLACE, shown.toString()));
        if (existed) {
            out.printf("%s is your project; files that were missing: %s%n", shown, added);
        } else {
            out.printf("%s is your project: open that folder in your IDE%n", shown);
        }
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
                        "%s has other files; name a new folder: ./learn new <folder>"
                                .formatted(project.shown(folder)));
            }
        } catch (IOException e) {
            throw new StuckException("%s is no folder that can be read".formatted(folder), e);
        }
    }

    // The POM comes last: with it the project exists.
    private int addMissingFiles(Project project) {
        int added = 0;
        try {
            for (Map.Entry<String, String> file : project.answers().starter().texts().entrySet()) {
                Path place = project.folder().resolve(file.getKey());
                if (!Files.exists(place)) {
                    Desk.write(place, file.getValue());
                    added++;
                }
            }
            added += copy(WRAPPER, workbook.course().root(), project.folder());
            return added + copy(GIVEN, project.answers().starterFolder(), project.folder());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int copy(List<String> names, Path source, Path target) throws IOException {
        List<String> missing =
                names.stream().filter(name -> !Files.exists(target.resolve(name))).toList();
        for (String name : missing) {
            Files.createDirectories(target.resolve(name).getParent());
            Files.copy(
                    source.resolve(name), target.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
        return missing.size();
    }
}
